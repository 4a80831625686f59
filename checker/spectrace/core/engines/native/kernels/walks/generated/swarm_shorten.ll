; made from e75bb29ae140d0a903f44e8c6f04f7cfab8c7fee23d8dbb522bac74b9dea5062
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
@0 = private constant [8 x i64] [i64 1, i64 1024, i64 1024, i64 1024, i64 1024, i64 1024, i64 1024, i64 4611686018427387904], align 8
define internal fastcc void @1(ptr noalias nonnull writeonly %0, ptr %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = getelementptr i8, ptr %1, i64 312
  %7 = load i64, ptr %6, align 8
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = icmp slt i64 %3, %9
  br i1 %10, label %29, label %11
11:
  %12 = phi i64 [ %15, %14 ], [ 0, %5 ]
  %13 = add nuw nsw i64 %12, 2
  br label %17
14:
  %15 = add nuw nsw i64 %12, 1
  %16 = icmp slt i64 %3, %27
  br i1 %16, label %29, label %11
17:
  %18 = phi i64 [ 0, %11 ], [ %27, %17 ]
  %19 = phi i64 [ %13, %11 ], [ %21, %17 ]
  %20 = phi i64 [ 0, %11 ], [ %22, %17 ]
  %21 = add nsw i64 %19, -1
  %22 = add nuw nsw i64 %20, 1
  %23 = shl i64 %20, 3
  %24 = add i64 %7, %23
  %25 = inttoptr i64 %24 to ptr
  %26 = load i64, ptr %25, align 8
  %27 = add nsw i64 %26, %18
  %28 = icmp sgt i64 %19, 1
  br i1 %28, label %17, label %14
29:
  %30 = phi i64 [ 0, %5 ], [ %15, %14 ]
  %31 = inttoptr i64 %4 to ptr
  store i64 %30, ptr %31, align 8
  %32 = getelementptr i8, ptr %1, i64 288
  %33 = getelementptr i8, ptr %1, i64 32
  %34 = getelementptr i8, ptr %1, i64 320
  %35 = shl i64 %3, 3
  %36 = load i64, ptr %32, align 8
  %37 = load i64, ptr %33, align 8
  %38 = shl nsw i64 %37, 3
  %39 = load i64, ptr %34, align 8
  %40 = add i64 %39, %35
  %41 = inttoptr i64 %40 to ptr
  %42 = load i64, ptr %41, align 8
  %43 = mul nsw i64 %38, %42
  %44 = add nsw i64 %43, %36
  %45 = add nsw i64 %4, 8
  %46 = getelementptr i8, ptr %1, i64 80
  %47 = load i64, ptr %46, align 8
  %48 = icmp slt i64 %47, 1
  br i1 %48, label %49, label %62
49:
  %50 = getelementptr i8, ptr %1, i64 72
  %51 = load i64, ptr %50, align 8
  %52 = shl nsw i64 -1, %51
  %53 = xor i64 %52, -1
  %54 = getelementptr i8, ptr %1, i64 16
  %55 = load i64, ptr %54, align 8
  %56 = ptrtoint ptr %1 to i64
  %57 = inttoptr i64 %55 to ptr
  %58 = tail call i64 %57(i64 %56, i64 %2, i64 %44, i64 %53)
  %59 = icmp slt i64 %58, 1
  br i1 %59, label %94, label %60
60:
  %61 = getelementptr i8, ptr %1, i64 336
  br label %69
62:
  %63 = phi i64 [ %64, %62 ], [ 0, %29 ]
  %64 = add nuw nsw i64 %63, 1
  %65 = shl i64 %63, 3
  %66 = add i64 %65, %45
  %67 = inttoptr i64 %66 to ptr
  store i64 0, ptr %67, align 8
  %68 = icmp eq i64 %47, %64
  br i1 %68, label %49, label %62
69:
  %70 = phi i64 [ 0, %60 ], [ %71, %69 ]
  %71 = add nuw nsw i64 %70, 1
  %72 = shl i64 %70, 4
  %73 = load i64, ptr %61, align 8
  %74 = add i64 %73, %72
  %75 = inttoptr i64 %74 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = or disjoint i64 %72, 8
  %78 = add i64 %77, %73
  %79 = inttoptr i64 %78 to ptr
  %80 = load i64, ptr %79, align 8
  %81 = shl i64 %76, 3
  %82 = and i64 %81, 120
  %83 = add i64 %82, %45
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = and i64 %80, 31
  %87 = shl nuw nsw i64 1, %86
  %88 = xor i64 %87, %85
  %89 = lshr i64 %80, 5
  %90 = and i64 %89, 31
  %91 = shl nuw i64 4294967296, %90
  %92 = xor i64 %88, %91
  store i64 %92, ptr %84, align 8
  %93 = icmp eq i64 %71, %58
  br i1 %93, label %94, label %69
94:
  %95 = load i64, ptr %46, align 8
  %96 = icmp slt i64 %95, 1
  br i1 %96, label %99, label %97
97:
  %98 = getelementptr i8, ptr %1, i64 616
  br label %111
99:
  %100 = load i64, ptr %32, align 8
  %101 = load i64, ptr %33, align 8
  %102 = shl nsw i64 %101, 3
  %103 = load i64, ptr %34, align 8
  %104 = add i64 %103, %35
  %105 = inttoptr i64 %104 to ptr
  %106 = load i64, ptr %105, align 8
  %107 = mul nsw i64 %102, %106
  %108 = add nsw i64 %107, %100
  %109 = add nsw i64 %4, 136
  %110 = icmp sgt i64 %101, 3
  br i1 %110, label %124, label %135
111:
  %112 = phi i64 [ 0, %97 ], [ %113, %111 ]
  %113 = add nuw nsw i64 %112, 1
  %114 = shl i64 %112, 3
  %115 = add i64 %114, %45
  %116 = inttoptr i64 %115 to ptr
  %117 = load i64, ptr %116, align 8
  %118 = load i64, ptr %98, align 8
  %119 = add i64 %118, %114
  %120 = inttoptr i64 %119 to ptr
  %121 = load i64, ptr %120, align 8
  %122 = xor i64 %121, %117
  store i64 %122, ptr %116, align 8
  %123 = icmp eq i64 %113, %95
  br i1 %123, label %99, label %111
124:
  %125 = phi i64 [ %132, %124 ], [ 0, %99 ]
  %126 = shl nsw i64 %125, 3
  %127 = add nsw i64 %126, %108
  %128 = add nsw i64 %126, %109
  %129 = inttoptr i64 %127 to ptr
  %130 = load <4 x i64>, ptr %129, align 8
  %131 = inttoptr i64 %128 to ptr
  store <4 x i64> %130, ptr %131, align 8
  %132 = add nuw nsw i64 %125, 4
  %133 = add nuw nsw i64 %125, 8
  %134 = icmp sgt i64 %133, %101
  br i1 %134, label %135, label %124
135:
  %136 = phi i64 [ 0, %99 ], [ %132, %124 ]
  %137 = and i64 %101, 2
  %138 = icmp eq i64 %137, 0
  br i1 %138, label %147, label %139
139:
  %140 = shl nsw i64 %136, 3
  %141 = add nsw i64 %140, %108
  %142 = add nsw i64 %140, %109
  %143 = inttoptr i64 %141 to ptr
  %144 = load <2 x i64>, ptr %143, align 8
  %145 = inttoptr i64 %142 to ptr
  store <2 x i64> %144, ptr %145, align 8
  %146 = add nsw i64 %136, 2
  br label %147
147:
  %148 = phi i64 [ %146, %139 ], [ %136, %135 ]
  %149 = and i64 %101, 1
  %150 = icmp eq i64 %149, 0
  br i1 %150, label %158, label %151
151:
  %152 = shl i64 %148, 3
  %153 = add i64 %152, %108
  %154 = inttoptr i64 %153 to ptr
  %155 = load i64, ptr %154, align 8
  %156 = add i64 %152, %109
  %157 = inttoptr i64 %156 to ptr
  store i64 %155, ptr %157, align 8
  br label %158
158:
  store ptr null, ptr %0, align 8
  ret void
}
define i64 @label_path(ptr %0, i64 %1) nounwind {
  %3 = alloca ptr, align 8
  %4 = getelementptr i8, ptr %0, i64 592
  %5 = load i64, ptr %4, align 8
  %6 = icmp slt i64 %5, 1
  br i1 %6, label %234, label %7
7:
  %8 = getelementptr i8, ptr %0, i64 584
  %9 = getelementptr i8, ptr %0, i64 32
  %10 = ptrtoint ptr %0 to i64
  %11 = getelementptr i8, ptr %0, i64 280
  %12 = getelementptr i8, ptr %0, i64 616
  %13 = getelementptr i8, ptr %0, i64 80
  %14 = getelementptr i8, ptr %0, i64 72
  %15 = getelementptr i8, ptr %0, i64 16
  %16 = getelementptr i8, ptr %0, i64 336
  %17 = getelementptr i8, ptr %0, i64 40
  %18 = getelementptr i8, ptr %0, i64 312
  %19 = getelementptr i8, ptr %0, i64 288
  %20 = getelementptr i8, ptr %0, i64 320
  br label %26
21:
  %22 = phi i64 [ 0, %102 ], [ %116, %230 ]
  %23 = icmp eq i64 %22, %103
  br i1 %23, label %24, label %115
24:
  %25 = icmp eq i64 %28, %5
  br i1 %25, label %234, label %26
26:
  %27 = phi i64 [ 0, %7 ], [ %28, %24 ]
  %28 = add nuw nsw i64 %27, 1
  %29 = shl i64 %27, 3
  %30 = load i64, ptr %8, align 8
  %31 = load i64, ptr %9, align 8
  %32 = add nsw i64 %31, 17
  %33 = mul nsw i64 %32, %29
  %34 = add i64 %30, 136
  %35 = add i64 %34, %33
  %36 = load i64, ptr %0, align 8
  %37 = inttoptr i64 %36 to ptr
  %38 = tail call i64 %37(i64 %10, i64 %1, i64 %35)
  %39 = load i64, ptr %11, align 8
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = icmp eq i64 %41, 0
  %43 = select i1 %42, i64 %38, i64 1
  %44 = icmp eq i64 %43, 0
  br i1 %44, label %45, label %234
45:
  %46 = load i64, ptr %8, align 8
  %47 = load i64, ptr %9, align 8
  %48 = add nsw i64 %47, 17
  %49 = mul nsw i64 %48, %29
  %50 = add i64 %46, 136
  %51 = add i64 %50, %49
  %52 = load i64, ptr %12, align 8
  %53 = load i64, ptr %13, align 8
  %54 = icmp slt i64 %53, 1
  br i1 %54, label %55, label %63
55:
  %56 = load i64, ptr %14, align 8
  %57 = shl nsw i64 -1, %56
  %58 = xor i64 %57, -1
  %59 = load i64, ptr %15, align 8
  %60 = inttoptr i64 %59 to ptr
  %61 = tail call i64 %60(i64 %10, i64 %1, i64 %51, i64 %58)
  %62 = icmp slt i64 %61, 1
  br i1 %62, label %95, label %70
63:
  %64 = phi i64 [ %65, %63 ], [ 0, %45 ]
  %65 = add nuw nsw i64 %64, 1
  %66 = shl i64 %64, 3
  %67 = add i64 %66, %52
  %68 = inttoptr i64 %67 to ptr
  store i64 0, ptr %68, align 8
  %69 = icmp eq i64 %53, %65
  br i1 %69, label %55, label %63
70:
  %71 = phi i64 [ %72, %70 ], [ 0, %55 ]
  %72 = add nuw nsw i64 %71, 1
  %73 = shl i64 %71, 4
  %74 = load i64, ptr %16, align 8
  %75 = add i64 %74, %73
  %76 = inttoptr i64 %75 to ptr
  %77 = load i64, ptr %76, align 8
  %78 = or disjoint i64 %73, 8
  %79 = add i64 %78, %74
  %80 = inttoptr i64 %79 to ptr
  %81 = load i64, ptr %80, align 8
  %82 = shl i64 %77, 3
  %83 = and i64 %82, 120
  %84 = add i64 %83, %52
  %85 = inttoptr i64 %84 to ptr
  %86 = load i64, ptr %85, align 8
  %87 = and i64 %81, 31
  %88 = shl nuw nsw i64 1, %87
  %89 = xor i64 %88, %86
  %90 = lshr i64 %81, 5
  %91 = and i64 %90, 31
  %92 = shl nuw i64 4294967296, %91
  %93 = xor i64 %89, %92
  store i64 %93, ptr %85, align 8
  %94 = icmp eq i64 %72, %61
  br i1 %94, label %95, label %70
95:
  %96 = load i64, ptr %17, align 8
  %97 = icmp slt i64 %96, 1
  br i1 %97, label %102, label %98
98:
  %99 = load i64, ptr %18, align 8
  br label %105
100:
  %101 = tail call i64 @llvm.smax.i64(i64 %113, i64 0)
  br label %102
102:
  %103 = phi i64 [ 0, %95 ], [ %101, %100 ]
  %104 = add i64 %29, 8
  br label %21
105:
  %106 = phi i64 [ 0, %98 ], [ %113, %105 ]
  %107 = phi i64 [ 0, %98 ], [ %108, %105 ]
  %108 = add nuw nsw i64 %107, 1
  %109 = shl i64 %107, 3
  %110 = add i64 %109, %99
  %111 = inttoptr i64 %110 to ptr
  %112 = load i64, ptr %111, align 8
  %113 = add nsw i64 %112, %106
  %114 = icmp eq i64 %108, %96
  br i1 %114, label %100, label %105
115:
  %116 = add nuw i64 %22, 1
  %117 = load i64, ptr %19, align 8
  %118 = load i64, ptr %9, align 8
  %119 = shl nsw i64 %118, 3
  %120 = load i64, ptr %20, align 8
  %121 = shl i64 %22, 3
  %122 = add i64 %120, %121
  %123 = inttoptr i64 %122 to ptr
  %124 = load i64, ptr %123, align 8
  %125 = mul nsw i64 %119, %124
  %126 = add nsw i64 %125, %117
  %127 = load i64, ptr %8, align 8
  %128 = add nsw i64 %118, 17
  %129 = mul nsw i64 %128, %104
  %130 = add nsw i64 %127, %129
  %131 = add nsw i64 %130, 136
  %132 = icmp sgt i64 %118, 3
  br i1 %132, label %133, label %204
133:
  %134 = tail call i64 @llvm.usub.sat.i64(i64 %118, i64 12)
  %135 = icmp samesign ult i64 %118, 13
  br i1 %135, label %169, label %136
136:
  %137 = phi i64 [ %167, %136 ], [ 0, %133 ]
  %138 = phi i64 [ %166, %136 ], [ 0, %133 ]
  %139 = shl nsw i64 %137, 3
  %140 = add nsw i64 %139, %126
  %141 = add nsw i64 %139, %131
  %142 = inttoptr i64 %140 to ptr
  %143 = load <4 x i64>, ptr %142, align 8
  %144 = add i64 %140, 32
  %145 = inttoptr i64 %144 to ptr
  %146 = load <4 x i64>, ptr %145, align 8
  %147 = add i64 %140, 64
  %148 = inttoptr i64 %147 to ptr
  %149 = load <4 x i64>, ptr %148, align 8
  %150 = inttoptr i64 %141 to ptr
  %151 = load <4 x i64>, ptr %150, align 8
  %152 = add i64 %141, 32
  %153 = inttoptr i64 %152 to ptr
  %154 = load <4 x i64>, ptr %153, align 8
  %155 = add i64 %141, 64
  %156 = inttoptr i64 %155 to ptr
  %157 = load <4 x i64>, ptr %156, align 8
  %158 = icmp ne <4 x i64> %143, %151
  %159 = icmp ne <4 x i64> %146, %154
  %160 = or <4 x i1> %158, %159
  %161 = icmp ne <4 x i64> %149, %157
  %162 = or <4 x i1> %160, %161
  %163 = bitcast <4 x i1> %162 to i4
  %164 = icmp ne i4 %163, 0
  %165 = zext i1 %164 to i64
  %166 = or i64 %138, %165
  %167 = add nuw nsw i64 %137, 12
  %168 = icmp slt i64 %167, %134
  br i1 %168, label %136, label %169
169:
  %170 = phi i64 [ 0, %133 ], [ %166, %136 ]
  %171 = shl nsw i64 %134, 3
  %172 = add nsw i64 %126, %171
  %173 = add nsw i64 %131, %171
  %174 = sub nsw i64 %118, %134
  %175 = add nsw i64 %174, -4
  %176 = inttoptr i64 %172 to ptr
  %177 = load <4 x i64>, ptr %176, align 8
  %178 = shl i64 %175, 2
  %179 = and i64 %178, -8
  %180 = add i64 %172, %179
  %181 = inttoptr i64 %180 to ptr
  %182 = load <4 x i64>, ptr %181, align 8
  %183 = shl i64 %175, 3
  %184 = add i64 %172, %183
  %185 = inttoptr i64 %184 to ptr
  %186 = load <4 x i64>, ptr %185, align 8
  %187 = inttoptr i64 %173 to ptr
  %188 = load <4 x i64>, ptr %187, align 8
  %189 = add i64 %173, %179
  %190 = inttoptr i64 %189 to ptr
  %191 = load <4 x i64>, ptr %190, align 8
  %192 = add i64 %173, %183
  %193 = inttoptr i64 %192 to ptr
  %194 = load <4 x i64>, ptr %193, align 8
  %195 = icmp ne <4 x i64> %177, %188
  %196 = icmp ne <4 x i64> %182, %191
  %197 = or <4 x i1> %195, %196
  %198 = icmp ne <4 x i64> %186, %194
  %199 = or <4 x i1> %197, %198
  %200 = bitcast <4 x i1> %199 to i4
  %201 = icmp ne i4 %200, 0
  %202 = zext i1 %201 to i64
  %203 = or i64 %170, %202
  br label %230
204:
  %205 = and i64 %118, 2
  %206 = icmp eq i64 %205, 0
  br i1 %206, label %215, label %207
207:
  %208 = inttoptr i64 %126 to ptr
  %209 = load <2 x i64>, ptr %208, align 8
  %210 = inttoptr i64 %131 to ptr
  %211 = load <2 x i64>, ptr %210, align 8
  %212 = icmp ne <2 x i64> %209, %211
  %213 = bitcast <2 x i1> %212 to i2
  %214 = zext i2 %213 to i64
  br label %215
215:
  %216 = phi i64 [ 16, %207 ], [ 0, %204 ]
  %217 = phi i64 [ %214, %207 ], [ 0, %204 ]
  %218 = and i64 %118, 1
  %219 = icmp eq i64 %218, 0
  br i1 %219, label %230, label %220
220:
  %221 = add i64 %216, %126
  %222 = inttoptr i64 %221 to ptr
  %223 = load i64, ptr %222, align 8
  %224 = add i64 %216, %131
  %225 = inttoptr i64 %224 to ptr
  %226 = load i64, ptr %225, align 8
  %227 = icmp ne i64 %223, %226
  %228 = zext i1 %227 to i64
  %229 = or i64 %217, %228
  br label %230
230:
  %231 = phi i64 [ %203, %169 ], [ %229, %220 ], [ %217, %215 ]
  %232 = icmp eq i64 %231, 0
  br i1 %232, label %233, label %21
233:
  call fastcc void @1(ptr %3, ptr nonnull %0, i64 %1, i64 %22, i64 %130)
  br label %24
234:
  %235 = phi i64 [ 0, %2 ], [ %43, %26 ], [ 0, %24 ]
  ret i64 %235
}
declare i64 @llvm.ctpop.i64(i64)
define i64 @shorten(ptr %0, i64 %1, i64 %2) nounwind {
  %4 = alloca ptr, align 8
  %5 = getelementptr i8, ptr %0, i64 552
  %6 = load i64, ptr %5, align 8
  %7 = add nsw i64 %6, %2
  %8 = icmp sgt i64 %2, 0
  br i1 %8, label %9, label %1240
9:
  %10 = getelementptr i8, ptr %0, i64 592
  %11 = load i64, ptr %10, align 8
  %12 = icmp eq i64 %11, 0
  br i1 %12, label %1240, label %13
13:
  %14 = getelementptr i8, ptr %0, i64 608
  %15 = getelementptr i8, ptr %0, i64 384
  %16 = getelementptr i8, ptr %0, i64 584
  %17 = getelementptr i8, ptr %0, i64 32
  %18 = getelementptr i8, ptr %0, i64 64
  %19 = getelementptr i8, ptr %0, i64 600
  %20 = getelementptr i8, ptr %0, i64 80
  %21 = getelementptr i8, ptr %0, i64 56
  %22 = getelementptr i8, ptr %0, i64 8
  %23 = ptrtoint ptr %0 to i64
  %24 = getelementptr i8, ptr %0, i64 280
  %25 = getelementptr i8, ptr %0, i64 616
  %26 = getelementptr i8, ptr %0, i64 72
  %27 = getelementptr i8, ptr %0, i64 16
  %28 = getelementptr i8, ptr %0, i64 336
  %29 = getelementptr i8, ptr %0, i64 40
  %30 = getelementptr i8, ptr %0, i64 312
  %31 = getelementptr i8, ptr %0, i64 288
  %32 = getelementptr i8, ptr %0, i64 320
  br label %33
33:
  %34 = phi i64 [ %1238, %1237 ], [ %11, %13 ]
  %35 = tail call i64 @llvm.smax.i64(i64 %34, i64 0)
  %36 = icmp eq i64 %35, 0
  br i1 %36, label %37, label %672
37:
  %38 = load i64, ptr %14, align 8
  %39 = load i64, ptr %15, align 8
  %40 = add nsw i64 %39, -7046029254386353131
  store i64 %40, ptr %15, align 8
  %41 = add i64 %39, 4354685564936845354
  %42 = lshr i64 %41, 32
  %43 = xor i64 %42, %41
  %44 = mul i64 %43, -2960836687051489901
  %45 = lshr i64 %44, 32
  %46 = xor i64 %45, %44
  %47 = mul i64 %46, -2960836687051489901
  %48 = lshr i64 %47, 32
  %49 = mul i64 %48, %34
  %50 = lshr i64 %49, 32
  %51 = shl nuw nsw i64 %50, 3
  %52 = add i64 %51, %38
  %53 = inttoptr i64 %52 to ptr
  %54 = load i64, ptr %53, align 8
  store i64 %41, ptr %15, align 8
  %55 = add i64 %39, -2691343689449507777
  %56 = lshr i64 %55, 32
  %57 = xor i64 %56, %55
  %58 = mul i64 %57, -2960836687051489901
  %59 = lshr i64 %58, 32
  %60 = xor i64 %59, %58
  %61 = mul i64 %60, -2960836687051489901
  %62 = lshr i64 %61, 61
  %63 = icmp ult i64 %61, 4611686018427387904
  %64 = icmp eq i64 %54, -1
  %65 = select i1 %63, i1 true, i1 %64
  br i1 %65, label %66, label %84
66:
  %67 = add nsw i64 %34, -1
  %68 = sub i64 %67, %50
  %69 = icmp slt i64 %68, 1
  br i1 %69, label %680, label %70
70:
  %71 = add i64 %38, 8
  br label %72
72:
  %73 = phi i64 [ %68, %70 ], [ %75, %72 ]
  %74 = phi i64 [ %50, %70 ], [ %76, %72 ]
  %75 = add nsw i64 %73, -1
  %76 = add nuw i64 %74, 1
  %77 = shl i64 %74, 3
  %78 = add i64 %71, %77
  %79 = inttoptr i64 %78 to ptr
  %80 = load i64, ptr %79, align 8
  %81 = add i64 %77, %38
  %82 = inttoptr i64 %81 to ptr
  store i64 %80, ptr %82, align 8
  %83 = icmp samesign ugt i64 %73, 1
  br i1 %83, label %72, label %680
84:
  switch i64 %62, label %190 [
    i64 2, label %85
    i64 3, label %110
  ]
85:
  %86 = sub nsw i64 %34, %50
  br label %92
87:
  %88 = add i64 %39, 1663341875487337577
  store i64 %88, ptr %15, align 8
  %89 = sub nsw i64 %34, %108
  %90 = sub i64 %89, %50
  %91 = icmp slt i64 %90, 1
  br i1 %91, label %680, label %263
92:
  %93 = phi i64 [ %86, %85 ], [ %108, %92 ]
  %94 = phi i64 [ 3, %85 ], [ %96, %92 ]
  %95 = phi i64 [ %41, %85 ], [ %97, %92 ]
  %96 = add nsw i64 %94, -1
  %97 = add nsw i64 %95, -7046029254386353131
  %98 = add i64 %95, 4354685564936845354
  %99 = lshr i64 %98, 32
  %100 = xor i64 %99, %98
  %101 = mul i64 %100, -2960836687051489901
  %102 = lshr i64 %101, 32
  %103 = xor i64 %102, %101
  %104 = mul i64 %103, -2960836687051489901
  %105 = lshr i64 %104, 32
  %106 = mul i64 %105, %93
  %107 = lshr i64 %106, 32
  %108 = add nuw nsw i64 %107, 1
  %109 = icmp samesign ugt i64 %94, 1
  br i1 %109, label %92, label %87
110:
  %111 = sub nsw i64 %34, %50
  br label %117
112:
  %113 = add i64 %39, 1663341875487337577
  store i64 %113, ptr %15, align 8
  %114 = icmp slt i64 %50, %34
  br i1 %114, label %115, label %302
115:
  %116 = add i64 %38, 8
  br label %135
117:
  %118 = phi i64 [ %111, %110 ], [ %133, %117 ]
  %119 = phi i64 [ 3, %110 ], [ %121, %117 ]
  %120 = phi i64 [ %41, %110 ], [ %122, %117 ]
  %121 = add nsw i64 %119, -1
  %122 = add nsw i64 %120, -7046029254386353131
  %123 = add i64 %120, 4354685564936845354
  %124 = lshr i64 %123, 32
  %125 = xor i64 %124, %123
  %126 = mul i64 %125, -2960836687051489901
  %127 = lshr i64 %126, 32
  %128 = xor i64 %127, %126
  %129 = mul i64 %128, -2960836687051489901
  %130 = lshr i64 %129, 32
  %131 = mul i64 %130, %118
  %132 = lshr i64 %131, 32
  %133 = add nuw nsw i64 %132, 1
  %134 = icmp samesign ugt i64 %119, 1
  br i1 %134, label %117, label %112
135:
  %136 = phi i64 [ %185, %183 ], [ %34, %115 ]
  %137 = phi i64 [ %184, %183 ], [ %50, %115 ]
  %138 = phi i64 [ %186, %183 ], [ %133, %115 ]
  %139 = shl i64 %137, 3
  %140 = add i64 %139, %38
  %141 = inttoptr i64 %140 to ptr
  %142 = load i64, ptr %141, align 8
  %143 = icmp eq i64 %142, -1
  br i1 %143, label %181, label %144
144:
  %145 = load i64, ptr %20, align 8
  %146 = add i64 %145, -1
  %147 = tail call i64 @llvm.smax.i64(i64 %146, i64 0)
  %148 = add nuw i64 %147, 1
  br label %149
149:
  %150 = phi i64 [ 1, %144 ], [ %153, %152 ]
  %151 = icmp eq i64 %150, %148
  br i1 %151, label %277, label %152
152:
  %153 = add nuw i64 %150, 1
  %154 = load i64, ptr %16, align 8
  %155 = load i64, ptr %17, align 8
  %156 = add nsw i64 %155, 17
  %157 = mul i64 %156, %142
  %158 = add i64 %157, %150
  %159 = shl i64 %158, 3
  %160 = add i64 %154, 8
  %161 = add i64 %160, %159
  %162 = inttoptr i64 %161 to ptr
  %163 = load i64, ptr %162, align 8
  %164 = icmp eq i64 %163, 0
  br i1 %164, label %149, label %277
165:
  %166 = add nsw i64 %136, -1
  %167 = sub i64 %166, %137
  %168 = icmp slt i64 %167, 1
  br i1 %168, label %298, label %169
169:
  %170 = phi i64 [ %172, %169 ], [ %167, %165 ]
  %171 = phi i64 [ %173, %169 ], [ %137, %165 ]
  %172 = add nsw i64 %170, -1
  %173 = add i64 %171, 1
  %174 = shl i64 %171, 3
  %175 = add i64 %116, %174
  %176 = inttoptr i64 %175 to ptr
  %177 = load i64, ptr %176, align 8
  %178 = add i64 %174, %38
  %179 = inttoptr i64 %178 to ptr
  store i64 %177, ptr %179, align 8
  %180 = icmp samesign ugt i64 %170, 1
  br i1 %180, label %169, label %298
181:
  %182 = add nsw i64 %137, 1
  br label %183
183:
  %184 = phi i64 [ %137, %298 ], [ %182, %181 ]
  %185 = phi i64 [ %166, %298 ], [ %136, %181 ]
  %186 = phi i64 [ %299, %298 ], [ %138, %181 ]
  %187 = icmp ne i64 %186, 0
  %188 = icmp slt i64 %184, %185
  %189 = select i1 %187, i1 %188, i1 false
  br i1 %189, label %135, label %680
190:
  %191 = add nsw i64 %34, -1
  %192 = sub i64 %191, %50
  %193 = icmp slt i64 %192, 1
  br i1 %193, label %300, label %194
194:
  %195 = add i64 %38, 8
  br label %196
196:
  %197 = phi i64 [ %192, %194 ], [ %199, %196 ]
  %198 = phi i64 [ %50, %194 ], [ %200, %196 ]
  %199 = add nsw i64 %197, -1
  %200 = add nuw i64 %198, 1
  %201 = shl i64 %198, 3
  %202 = add i64 %195, %201
  %203 = inttoptr i64 %202 to ptr
  %204 = load i64, ptr %203, align 8
  %205 = add i64 %201, %38
  %206 = inttoptr i64 %205 to ptr
  store i64 %204, ptr %206, align 8
  %207 = icmp samesign ugt i64 %197, 1
  br i1 %207, label %196, label %300
208:
  %209 = sub i64 %50, %191
  %210 = icmp slt i64 %209, 0
  br i1 %210, label %211, label %214
211:
  %212 = sub nsw i64 0, %209
  %213 = add i64 %38, -8
  br label %215
214:
  store i64 -1, ptr %53, align 8
  br label %302
215:
  %216 = phi i64 [ %212, %211 ], [ %218, %215 ]
  %217 = phi i64 [ %191, %211 ], [ %219, %215 ]
  %218 = add nsw i64 %216, -1
  %219 = add i64 %217, -1
  %220 = shl i64 %217, 3
  %221 = add i64 %213, %220
  %222 = inttoptr i64 %221 to ptr
  %223 = load i64, ptr %222, align 8
  %224 = add i64 %220, %38
  %225 = inttoptr i64 %224 to ptr
  store i64 %223, ptr %225, align 8
  %226 = icmp samesign ugt i64 %216, 1
  br i1 %226, label %215, label %214
227:
  %228 = load i64, ptr %15, align 8
  %229 = add nsw i64 %228, -7046029254386353131
  store i64 %229, ptr %15, align 8
  %230 = add i64 %228, 4354685564936845354
  %231 = lshr i64 %230, 32
  %232 = xor i64 %231, %230
  %233 = mul i64 %232, -2960836687051489901
  %234 = lshr i64 %233, 32
  %235 = xor i64 %234, %233
  %236 = mul i64 %235, -2960836687051489901
  %237 = lshr i64 %236, 32
  %238 = mul i64 %237, %34
  %239 = lshr i64 %238, 32
  %240 = icmp eq i64 %62, 5
  %241 = select i1 %240, i64 -1, i64 %54
  %242 = sub i64 %239, %191
  %243 = icmp slt i64 %242, 0
  br i1 %243, label %244, label %247
244:
  %245 = sub nsw i64 0, %242
  %246 = add i64 %38, -8
  br label %251
247:
  %248 = shl nuw nsw i64 %239, 3
  %249 = add i64 %248, %38
  %250 = inttoptr i64 %249 to ptr
  store i64 %241, ptr %250, align 8
  br label %302
251:
  %252 = phi i64 [ %245, %244 ], [ %254, %251 ]
  %253 = phi i64 [ %191, %244 ], [ %255, %251 ]
  %254 = add nsw i64 %252, -1
  %255 = add i64 %253, -1
  %256 = shl i64 %253, 3
  %257 = add i64 %246, %256
  %258 = inttoptr i64 %257 to ptr
  %259 = load i64, ptr %258, align 8
  %260 = add i64 %256, %38
  %261 = inttoptr i64 %260 to ptr
  store i64 %259, ptr %261, align 8
  %262 = icmp samesign ugt i64 %252, 1
  br i1 %262, label %251, label %247
263:
  %264 = phi i64 [ %266, %263 ], [ %90, %87 ]
  %265 = phi i64 [ %267, %263 ], [ %50, %87 ]
  %266 = add nsw i64 %264, -1
  %267 = add nuw i64 %265, 1
  %268 = add nsw i64 %265, %108
  %269 = shl i64 %268, 3
  %270 = add i64 %269, %38
  %271 = inttoptr i64 %270 to ptr
  %272 = load i64, ptr %271, align 8
  %273 = shl i64 %265, 3
  %274 = add i64 %273, %38
  %275 = inttoptr i64 %274 to ptr
  store i64 %272, ptr %275, align 8
  %276 = icmp samesign ugt i64 %264, 1
  br i1 %276, label %263, label %680
277:
  %278 = phi i64 [ %150, %152 ], [ 0, %149 ]
  br label %279
279:
  %280 = phi i64 [ 1, %277 ], [ %283, %282 ]
  %281 = icmp eq i64 %280, %148
  br i1 %281, label %295, label %282
282:
  %283 = add nuw i64 %280, 1
  %284 = load i64, ptr %16, align 8
  %285 = load i64, ptr %17, align 8
  %286 = add nsw i64 %285, 17
  %287 = mul i64 %286, %54
  %288 = add i64 %287, %280
  %289 = shl i64 %288, 3
  %290 = add i64 %284, 8
  %291 = add i64 %290, %289
  %292 = inttoptr i64 %291 to ptr
  %293 = load i64, ptr %292, align 8
  %294 = icmp eq i64 %293, 0
  br i1 %294, label %279, label %295
295:
  %296 = phi i64 [ %280, %282 ], [ 0, %279 ]
  %297 = icmp eq i64 %278, %296
  br i1 %297, label %165, label %181
298:
  %299 = add nsw i64 %138, -1
  br label %183
300:
  %301 = icmp eq i64 %62, 4
  br i1 %301, label %208, label %227
302:
  %303 = phi i64 [ %681, %680 ], [ %34, %247 ], [ %34, %214 ], [ %34, %112 ]
  %304 = load i64, ptr %15, align 8
  %305 = add nsw i64 %304, -7046029254386353131
  store i64 %305, ptr %15, align 8
  %306 = add i64 %304, 4354685564936845354
  %307 = lshr i64 %306, 32
  %308 = xor i64 %307, %306
  %309 = mul i64 %308, -2960836687051489901
  %310 = lshr i64 %309, 32
  %311 = xor i64 %310, %309
  %312 = mul i64 %311, -2960836687051489901
  %313 = icmp ult i64 %312, 6148914694099828736
  br i1 %313, label %314, label %592
314:
  %315 = phi i64 [ %583, %580 ], [ %305, %302 ]
  %316 = phi i64 [ %581, %580 ], [ %303, %302 ]
  %317 = load i64, ptr %14, align 8
  %318 = add nsw i64 %315, -7046029254386353131
  store i64 %318, ptr %15, align 8
  %319 = add nsw i64 %315, 4354685564936845354
  %320 = lshr i64 %319, 32
  %321 = xor i64 %320, %319
  %322 = mul i64 %321, -2960836687051489901
  %323 = lshr i64 %322, 32
  %324 = xor i64 %323, %322
  %325 = mul i64 %324, -2960836687051489901
  %326 = lshr i64 %325, 32
  %327 = mul i64 %326, %316
  %328 = lshr i64 %327, 32
  %329 = shl nuw nsw i64 %328, 3
  %330 = add i64 %329, %317
  %331 = inttoptr i64 %330 to ptr
  %332 = load i64, ptr %331, align 8
  store i64 %319, ptr %15, align 8
  %333 = add i64 %315, -2691343689449507777
  %334 = lshr i64 %333, 32
  %335 = xor i64 %334, %333
  %336 = mul i64 %335, -2960836687051489901
  %337 = lshr i64 %336, 32
  %338 = xor i64 %337, %336
  %339 = mul i64 %338, -2960836687051489901
  %340 = lshr i64 %339, 61
  %341 = icmp ult i64 %339, 4611686018427387904
  %342 = icmp eq i64 %332, -1
  %343 = select i1 %341, i1 true, i1 %342
  br i1 %343, label %344, label %362
344:
  %345 = add nsw i64 %316, -1
  %346 = sub i64 %345, %328
  %347 = icmp slt i64 %346, 1
  br i1 %347, label %683, label %348
348:
  %349 = add i64 %317, 8
  br label %350
350:
  %351 = phi i64 [ %346, %348 ], [ %353, %350 ]
  %352 = phi i64 [ %328, %348 ], [ %354, %350 ]
  %353 = add nsw i64 %351, -1
  %354 = add nuw i64 %352, 1
  %355 = shl i64 %352, 3
  %356 = add i64 %349, %355
  %357 = inttoptr i64 %356 to ptr
  %358 = load i64, ptr %357, align 8
  %359 = add i64 %355, %317
  %360 = inttoptr i64 %359 to ptr
  store i64 %358, ptr %360, align 8
  %361 = icmp samesign ugt i64 %351, 1
  br i1 %361, label %350, label %683
362:
  switch i64 %340, label %468 [
    i64 2, label %363
    i64 3, label %388
  ]
363:
  %364 = sub nsw i64 %316, %328
  br label %370
365:
  %366 = add nsw i64 %315, 1663341875487337577
  store i64 %366, ptr %15, align 8
  %367 = sub nsw i64 %316, %386
  %368 = sub i64 %367, %328
  %369 = icmp slt i64 %368, 1
  br i1 %369, label %683, label %541
370:
  %371 = phi i64 [ %364, %363 ], [ %386, %370 ]
  %372 = phi i64 [ 3, %363 ], [ %374, %370 ]
  %373 = phi i64 [ %319, %363 ], [ %375, %370 ]
  %374 = add nsw i64 %372, -1
  %375 = add nsw i64 %373, -7046029254386353131
  %376 = add i64 %373, 4354685564936845354
  %377 = lshr i64 %376, 32
  %378 = xor i64 %377, %376
  %379 = mul i64 %378, -2960836687051489901
  %380 = lshr i64 %379, 32
  %381 = xor i64 %380, %379
  %382 = mul i64 %381, -2960836687051489901
  %383 = lshr i64 %382, 32
  %384 = mul i64 %383, %371
  %385 = lshr i64 %384, 32
  %386 = add nuw nsw i64 %385, 1
  %387 = icmp samesign ugt i64 %372, 1
  br i1 %387, label %370, label %365
388:
  %389 = sub nsw i64 %316, %328
  br label %395
390:
  %391 = add nsw i64 %315, 1663341875487337577
  store i64 %391, ptr %15, align 8
  %392 = icmp slt i64 %328, %316
  br i1 %392, label %393, label %580
393:
  %394 = add i64 %317, 8
  br label %413
395:
  %396 = phi i64 [ %389, %388 ], [ %411, %395 ]
  %397 = phi i64 [ 3, %388 ], [ %399, %395 ]
  %398 = phi i64 [ %319, %388 ], [ %400, %395 ]
  %399 = add nsw i64 %397, -1
  %400 = add nsw i64 %398, -7046029254386353131
  %401 = add i64 %398, 4354685564936845354
  %402 = lshr i64 %401, 32
  %403 = xor i64 %402, %401
  %404 = mul i64 %403, -2960836687051489901
  %405 = lshr i64 %404, 32
  %406 = xor i64 %405, %404
  %407 = mul i64 %406, -2960836687051489901
  %408 = lshr i64 %407, 32
  %409 = mul i64 %408, %396
  %410 = lshr i64 %409, 32
  %411 = add nuw nsw i64 %410, 1
  %412 = icmp samesign ugt i64 %397, 1
  br i1 %412, label %395, label %390
413:
  %414 = phi i64 [ %463, %461 ], [ %316, %393 ]
  %415 = phi i64 [ %462, %461 ], [ %328, %393 ]
  %416 = phi i64 [ %464, %461 ], [ %411, %393 ]
  %417 = shl i64 %415, 3
  %418 = add i64 %417, %317
  %419 = inttoptr i64 %418 to ptr
  %420 = load i64, ptr %419, align 8
  %421 = icmp eq i64 %420, -1
  br i1 %421, label %459, label %422
422:
  %423 = load i64, ptr %20, align 8
  %424 = add i64 %423, -1
  %425 = tail call i64 @llvm.smax.i64(i64 %424, i64 0)
  %426 = add nuw i64 %425, 1
  br label %427
427:
  %428 = phi i64 [ 1, %422 ], [ %431, %430 ]
  %429 = icmp eq i64 %428, %426
  br i1 %429, label %555, label %430
430:
  %431 = add nuw i64 %428, 1
  %432 = load i64, ptr %16, align 8
  %433 = load i64, ptr %17, align 8
  %434 = add nsw i64 %433, 17
  %435 = mul i64 %434, %420
  %436 = add i64 %435, %428
  %437 = shl i64 %436, 3
  %438 = add i64 %432, 8
  %439 = add i64 %438, %437
  %440 = inttoptr i64 %439 to ptr
  %441 = load i64, ptr %440, align 8
  %442 = icmp eq i64 %441, 0
  br i1 %442, label %427, label %555
443:
  %444 = add nsw i64 %414, -1
  %445 = sub i64 %444, %415
  %446 = icmp slt i64 %445, 1
  br i1 %446, label %576, label %447
447:
  %448 = phi i64 [ %450, %447 ], [ %445, %443 ]
  %449 = phi i64 [ %451, %447 ], [ %415, %443 ]
  %450 = add nsw i64 %448, -1
  %451 = add i64 %449, 1
  %452 = shl i64 %449, 3
  %453 = add i64 %394, %452
  %454 = inttoptr i64 %453 to ptr
  %455 = load i64, ptr %454, align 8
  %456 = add i64 %452, %317
  %457 = inttoptr i64 %456 to ptr
  store i64 %455, ptr %457, align 8
  %458 = icmp samesign ugt i64 %448, 1
  br i1 %458, label %447, label %576
459:
  %460 = add nsw i64 %415, 1
  br label %461
461:
  %462 = phi i64 [ %415, %576 ], [ %460, %459 ]
  %463 = phi i64 [ %444, %576 ], [ %414, %459 ]
  %464 = phi i64 [ %577, %576 ], [ %416, %459 ]
  %465 = icmp ne i64 %464, 0
  %466 = icmp slt i64 %462, %463
  %467 = select i1 %465, i1 %466, i1 false
  br i1 %467, label %413, label %683
468:
  %469 = add nsw i64 %316, -1
  %470 = sub i64 %469, %328
  %471 = icmp slt i64 %470, 1
  br i1 %471, label %578, label %472
472:
  %473 = add i64 %317, 8
  br label %474
474:
  %475 = phi i64 [ %470, %472 ], [ %477, %474 ]
  %476 = phi i64 [ %328, %472 ], [ %478, %474 ]
  %477 = add nsw i64 %475, -1
  %478 = add nuw i64 %476, 1
  %479 = shl i64 %476, 3
  %480 = add i64 %473, %479
  %481 = inttoptr i64 %480 to ptr
  %482 = load i64, ptr %481, align 8
  %483 = add i64 %479, %317
  %484 = inttoptr i64 %483 to ptr
  store i64 %482, ptr %484, align 8
  %485 = icmp samesign ugt i64 %475, 1
  br i1 %485, label %474, label %578
486:
  %487 = sub i64 %328, %469
  %488 = icmp slt i64 %487, 0
  br i1 %488, label %489, label %492
489:
  %490 = sub nsw i64 0, %487
  %491 = add i64 %317, -8
  br label %493
492:
  store i64 -1, ptr %331, align 8
  br label %580
493:
  %494 = phi i64 [ %490, %489 ], [ %496, %493 ]
  %495 = phi i64 [ %469, %489 ], [ %497, %493 ]
  %496 = add nsw i64 %494, -1
  %497 = add i64 %495, -1
  %498 = shl i64 %495, 3
  %499 = add i64 %491, %498
  %500 = inttoptr i64 %499 to ptr
  %501 = load i64, ptr %500, align 8
  %502 = add i64 %498, %317
  %503 = inttoptr i64 %502 to ptr
  store i64 %501, ptr %503, align 8
  %504 = icmp samesign ugt i64 %494, 1
  br i1 %504, label %493, label %492
505:
  %506 = load i64, ptr %15, align 8
  %507 = add nsw i64 %506, -7046029254386353131
  store i64 %507, ptr %15, align 8
  %508 = add i64 %506, 4354685564936845354
  %509 = lshr i64 %508, 32
  %510 = xor i64 %509, %508
  %511 = mul i64 %510, -2960836687051489901
  %512 = lshr i64 %511, 32
  %513 = xor i64 %512, %511
  %514 = mul i64 %513, -2960836687051489901
  %515 = lshr i64 %514, 32
  %516 = mul i64 %515, %316
  %517 = lshr i64 %516, 32
  %518 = icmp eq i64 %340, 5
  %519 = select i1 %518, i64 -1, i64 %332
  %520 = sub i64 %517, %469
  %521 = icmp slt i64 %520, 0
  br i1 %521, label %522, label %525
522:
  %523 = sub nsw i64 0, %520
  %524 = add i64 %317, -8
  br label %529
525:
  %526 = shl nuw nsw i64 %517, 3
  %527 = add i64 %526, %317
  %528 = inttoptr i64 %527 to ptr
  store i64 %519, ptr %528, align 8
  br label %580
529:
  %530 = phi i64 [ %523, %522 ], [ %532, %529 ]
  %531 = phi i64 [ %469, %522 ], [ %533, %529 ]
  %532 = add nsw i64 %530, -1
  %533 = add i64 %531, -1
  %534 = shl i64 %531, 3
  %535 = add i64 %524, %534
  %536 = inttoptr i64 %535 to ptr
  %537 = load i64, ptr %536, align 8
  %538 = add i64 %534, %317
  %539 = inttoptr i64 %538 to ptr
  store i64 %537, ptr %539, align 8
  %540 = icmp samesign ugt i64 %530, 1
  br i1 %540, label %529, label %525
541:
  %542 = phi i64 [ %544, %541 ], [ %368, %365 ]
  %543 = phi i64 [ %545, %541 ], [ %328, %365 ]
  %544 = add nsw i64 %542, -1
  %545 = add nuw i64 %543, 1
  %546 = add nsw i64 %543, %386
  %547 = shl i64 %546, 3
  %548 = add i64 %547, %317
  %549 = inttoptr i64 %548 to ptr
  %550 = load i64, ptr %549, align 8
  %551 = shl i64 %543, 3
  %552 = add i64 %551, %317
  %553 = inttoptr i64 %552 to ptr
  store i64 %550, ptr %553, align 8
  %554 = icmp samesign ugt i64 %542, 1
  br i1 %554, label %541, label %683
555:
  %556 = phi i64 [ %428, %430 ], [ 0, %427 ]
  br label %557
557:
  %558 = phi i64 [ 1, %555 ], [ %561, %560 ]
  %559 = icmp eq i64 %558, %426
  br i1 %559, label %573, label %560
560:
  %561 = add nuw i64 %558, 1
  %562 = load i64, ptr %16, align 8
  %563 = load i64, ptr %17, align 8
  %564 = add nsw i64 %563, 17
  %565 = mul i64 %564, %332
  %566 = add i64 %565, %558
  %567 = shl i64 %566, 3
  %568 = add i64 %562, 8
  %569 = add i64 %568, %567
  %570 = inttoptr i64 %569 to ptr
  %571 = load i64, ptr %570, align 8
  %572 = icmp eq i64 %571, 0
  br i1 %572, label %557, label %573
573:
  %574 = phi i64 [ %558, %560 ], [ 0, %557 ]
  %575 = icmp eq i64 %556, %574
  br i1 %575, label %443, label %459
576:
  %577 = add nsw i64 %416, -1
  br label %461
578:
  %579 = icmp eq i64 %340, 4
  br i1 %579, label %486, label %505
580:
  %581 = phi i64 [ %684, %683 ], [ %316, %525 ], [ %316, %492 ], [ %316, %390 ]
  %582 = load i64, ptr %15, align 8
  %583 = add nsw i64 %582, -7046029254386353131
  store i64 %583, ptr %15, align 8
  %584 = add i64 %582, 4354685564936845354
  %585 = lshr i64 %584, 32
  %586 = xor i64 %585, %584
  %587 = mul i64 %586, -2960836687051489901
  %588 = lshr i64 %587, 32
  %589 = xor i64 %588, %587
  %590 = mul i64 %589, -2960836687051489901
  %591 = icmp ult i64 %590, 6148914694099828736
  br i1 %591, label %314, label %592
592:
  %593 = phi i64 [ %303, %302 ], [ %581, %580 ]
  %594 = icmp sgt i64 %593, 0
  br i1 %594, label %595, label %613
595:
  %596 = load i64, ptr %14, align 8
  %597 = inttoptr i64 %596 to ptr
  %598 = load i64, ptr %597, align 8
  %599 = icmp eq i64 %598, 1
  br i1 %599, label %600, label %613
600:
  %601 = add nsw i64 %593, -1
  br label %602
602:
  %603 = phi i64 [ %606, %605 ], [ 0, %600 ]
  %604 = icmp eq i64 %603, %601
  br i1 %604, label %613, label %605
605:
  %606 = add nuw nsw i64 %603, 1
  %607 = shl i64 %606, 3
  %608 = add i64 %607, %596
  %609 = inttoptr i64 %608 to ptr
  %610 = load i64, ptr %609, align 8
  %611 = add nuw nsw i64 %603, 2
  %612 = icmp eq i64 %610, %611
  br i1 %612, label %602, label %613
613:
  %614 = phi i64 [ %593, %605 ], [ 0, %680 ], [ %593, %595 ], [ %593, %592 ], [ %593, %602 ], [ 0, %683 ]
  %615 = phi i64 [ %606, %605 ], [ 0, %680 ], [ 0, %595 ], [ 0, %592 ], [ %593, %602 ], [ 0, %683 ]
  %616 = load i64, ptr %16, align 8
  %617 = shl nsw i64 %615, 3
  %618 = load i64, ptr %17, align 8
  %619 = add nsw i64 %618, 17
  %620 = mul nsw i64 %617, %619
  %621 = add i64 %616, 136
  %622 = add i64 %621, %620
  %623 = load i64, ptr %18, align 8
  %624 = icmp sgt i64 %623, 1
  br i1 %624, label %625, label %651
625:
  %626 = load i64, ptr %15, align 8
  %627 = add nsw i64 %626, -7046029254386353131
  store i64 %627, ptr %15, align 8
  %628 = add i64 %626, 4354685564936845354
  %629 = lshr i64 %628, 32
  %630 = xor i64 %629, %628
  %631 = mul i64 %630, -2960836687051489901
  %632 = lshr i64 %631, 32
  %633 = xor i64 %632, %631
  %634 = mul i64 %633, -2960836687051489901
  %635 = icmp ult i64 %634, 2305843009213693952
  br i1 %635, label %636, label %651
636:
  %637 = load i64, ptr %21, align 8
  %638 = shl nsw i64 %618, 3
  store i64 %628, ptr %15, align 8
  %639 = add i64 %626, -2691343689449507777
  %640 = lshr i64 %639, 32
  %641 = xor i64 %640, %639
  %642 = mul i64 %641, -2960836687051489901
  %643 = lshr i64 %642, 32
  %644 = xor i64 %643, %642
  %645 = mul i64 %644, -2960836687051489901
  %646 = lshr i64 %645, 32
  %647 = mul i64 %646, %623
  %648 = lshr i64 %647, 32
  %649 = mul nsw i64 %638, %648
  %650 = add nsw i64 %637, %649
  br label %651
651:
  %652 = phi i64 [ 0, %636 ], [ %615, %625 ], [ %615, %613 ]
  %653 = phi i64 [ %650, %636 ], [ %622, %625 ], [ %622, %613 ]
  %654 = load i64, ptr %19, align 8
  %655 = shl i64 %652, 3
  %656 = mul nsw i64 %655, %619
  %657 = add i64 %656, 136
  %658 = add i64 %657, %654
  %659 = icmp sgt i64 %618, 3
  br i1 %659, label %686, label %697
660:
  %661 = load i64, ptr %19, align 8
  %662 = load i64, ptr %17, align 8
  %663 = add nsw i64 %662, 17
  %664 = mul nsw i64 %663, %655
  %665 = add i64 %664, 136
  %666 = add i64 %665, %661
  %667 = load i64, ptr %16, align 8
  %668 = add i64 %665, %667
  %669 = icmp sgt i64 %662, 3
  br i1 %669, label %1153, label %1164
670:
  %671 = icmp ult i64 %1151, 3
  br i1 %671, label %1240, label %1234
672:
  %673 = phi i64 [ %674, %672 ], [ 0, %33 ]
  %674 = add nuw nsw i64 %673, 1
  %675 = load i64, ptr %14, align 8
  %676 = shl i64 %673, 3
  %677 = add i64 %675, %676
  %678 = inttoptr i64 %677 to ptr
  store i64 %674, ptr %678, align 8
  %679 = icmp eq i64 %34, %674
  br i1 %679, label %37, label %672
680:
  %681 = phi i64 [ %67, %66 ], [ %89, %87 ], [ %67, %72 ], [ %89, %263 ], [ %185, %183 ]
  %682 = icmp eq i64 %681, 0
  br i1 %682, label %613, label %302
683:
  %684 = phi i64 [ %345, %344 ], [ %367, %365 ], [ %345, %350 ], [ %367, %541 ], [ %463, %461 ]
  %685 = icmp eq i64 %684, 0
  br i1 %685, label %613, label %580
686:
  %687 = phi i64 [ %694, %686 ], [ 0, %651 ]
  %688 = shl nsw i64 %687, 3
  %689 = add nsw i64 %688, %653
  %690 = add nsw i64 %688, %658
  %691 = inttoptr i64 %689 to ptr
  %692 = load <4 x i64>, ptr %691, align 8
  %693 = inttoptr i64 %690 to ptr
  store <4 x i64> %692, ptr %693, align 8
  %694 = add nuw nsw i64 %687, 4
  %695 = add nuw nsw i64 %687, 8
  %696 = icmp sgt i64 %695, %618
  br i1 %696, label %697, label %686
697:
  %698 = phi i64 [ 0, %651 ], [ %694, %686 ]
  %699 = and i64 %618, 2
  %700 = icmp eq i64 %699, 0
  br i1 %700, label %709, label %701
701:
  %702 = shl nsw i64 %698, 3
  %703 = add nsw i64 %702, %653
  %704 = add nsw i64 %702, %658
  %705 = inttoptr i64 %703 to ptr
  %706 = load <2 x i64>, ptr %705, align 8
  %707 = inttoptr i64 %704 to ptr
  store <2 x i64> %706, ptr %707, align 8
  %708 = add nsw i64 %698, 2
  br label %709
709:
  %710 = phi i64 [ %708, %701 ], [ %698, %697 ]
  %711 = and i64 %618, 1
  %712 = icmp eq i64 %711, 0
  br i1 %712, label %720, label %713
713:
  %714 = shl i64 %710, 3
  %715 = add i64 %714, %653
  %716 = inttoptr i64 %715 to ptr
  %717 = load i64, ptr %716, align 8
  %718 = add i64 %714, %658
  %719 = inttoptr i64 %718 to ptr
  store i64 %717, ptr %719, align 8
  br label %720
720:
  %721 = load i64, ptr %15, align 8
  %722 = add nsw i64 %721, -7046029254386353131
  store i64 %722, ptr %15, align 8
  %723 = add i64 %721, 4354685564936845354
  %724 = lshr i64 %723, 32
  %725 = xor i64 %724, %723
  %726 = mul i64 %725, -2960836687051489901
  %727 = lshr i64 %726, 32
  %728 = xor i64 %727, %726
  %729 = mul i64 %728, -2960836687051489901
  %730 = lshr i64 %729, 61
  %731 = getelementptr inbounds nuw i64, ptr @0, i64 %730
  %732 = load i64, ptr %731, align 8
  store i64 %723, ptr %15, align 8
  %733 = add nsw i64 %721, -2691343689449507777
  %734 = lshr i64 %733, 32
  %735 = xor i64 %734, %733
  %736 = mul i64 %735, -2960836687051489901
  %737 = lshr i64 %736, 32
  %738 = xor i64 %737, %736
  %739 = mul i64 %738, -2960836687051489901
  %740 = lshr i64 %739, 61
  br label %741
741:
  %742 = phi i64 [ 0, %720 ], [ %752, %1147 ]
  %743 = phi i64 [ %652, %720 ], [ %1149, %1147 ]
  %744 = phi i64 [ %614, %720 ], [ %839, %1147 ]
  %745 = phi i64 [ %652, %720 ], [ %826, %1147 ]
  %746 = load i64, ptr %19, align 8
  %747 = shl nsw i64 %745, 3
  %748 = load i64, ptr %17, align 8
  %749 = add nsw i64 %748, 17
  %750 = mul nsw i64 %747, %749
  %751 = add i64 %746, 136
  %752 = add i64 %751, %750
  %753 = load i64, ptr %22, align 8
  %754 = inttoptr i64 %753 to ptr
  %755 = tail call i64 %754(i64 %23, i64 %1, i64 %752, i64 %742)
  %756 = load i64, ptr %24, align 8
  %757 = inttoptr i64 %756 to ptr
  %758 = load i64, ptr %757, align 8
  %759 = icmp eq i64 %758, 0
  %760 = select i1 %759, i64 %755, i64 1
  %761 = icmp eq i64 %760, 0
  br i1 %761, label %762, label %770
762:
  %763 = load i64, ptr %0, align 8
  %764 = inttoptr i64 %763 to ptr
  %765 = tail call i64 %764(i64 %23, i64 %1, i64 %752)
  %766 = load i64, ptr %24, align 8
  %767 = inttoptr i64 %766 to ptr
  %768 = load i64, ptr %767, align 8
  %769 = icmp eq i64 %768, 0
  br i1 %769, label %774, label %770
770:
  %771 = phi i64 [ %760, %741 ], [ 1, %762 ]
  %772 = load i64, ptr %5, align 8
  %773 = add nsw i64 %772, 1
  store i64 %773, ptr %5, align 8
  br label %1150
774:
  %775 = load i64, ptr %5, align 8
  %776 = add nsw i64 %775, 1
  store i64 %776, ptr %5, align 8
  %777 = icmp eq i64 %765, 0
  br i1 %777, label %778, label %1150
778:
  %779 = load i64, ptr %10, align 8
  %780 = icmp eq i64 %745, %779
  br i1 %780, label %1234, label %781
781:
  %782 = load i64, ptr %25, align 8
  %783 = load i64, ptr %20, align 8
  %784 = icmp slt i64 %783, 1
  br i1 %784, label %785, label %793
785:
  %786 = load i64, ptr %26, align 8
  %787 = shl nsw i64 -1, %786
  %788 = xor i64 %787, -1
  %789 = load i64, ptr %27, align 8
  %790 = inttoptr i64 %789 to ptr
  %791 = tail call i64 %790(i64 %23, i64 %1, i64 %752, i64 %788)
  %792 = icmp slt i64 %791, 1
  br i1 %792, label %825, label %800
793:
  %794 = phi i64 [ %795, %793 ], [ 0, %781 ]
  %795 = add nuw nsw i64 %794, 1
  %796 = shl i64 %794, 3
  %797 = add i64 %796, %782
  %798 = inttoptr i64 %797 to ptr
  store i64 0, ptr %798, align 8
  %799 = icmp eq i64 %783, %795
  br i1 %799, label %785, label %793
800:
  %801 = phi i64 [ %802, %800 ], [ 0, %785 ]
  %802 = add nuw nsw i64 %801, 1
  %803 = shl i64 %801, 4
  %804 = load i64, ptr %28, align 8
  %805 = add i64 %804, %803
  %806 = inttoptr i64 %805 to ptr
  %807 = load i64, ptr %806, align 8
  %808 = or disjoint i64 %803, 8
  %809 = add i64 %808, %804
  %810 = inttoptr i64 %809 to ptr
  %811 = load i64, ptr %810, align 8
  %812 = shl i64 %807, 3
  %813 = and i64 %812, 120
  %814 = add i64 %813, %782
  %815 = inttoptr i64 %814 to ptr
  %816 = load i64, ptr %815, align 8
  %817 = and i64 %811, 31
  %818 = shl nuw nsw i64 1, %817
  %819 = xor i64 %818, %816
  %820 = lshr i64 %811, 5
  %821 = and i64 %820, 31
  %822 = shl nuw i64 4294967296, %821
  %823 = xor i64 %819, %822
  store i64 %823, ptr %815, align 8
  %824 = icmp eq i64 %802, %791
  br i1 %824, label %825, label %800
825:
  %826 = add nsw i64 %745, 1
  %827 = load i64, ptr %19, align 8
  %828 = shl nsw i64 %826, 3
  %829 = load i64, ptr %17, align 8
  %830 = add nsw i64 %829, 17
  %831 = mul nsw i64 %828, %830
  %832 = add nsw i64 %831, %827
  store ptr null, ptr %4, align 8
  %833 = load i64, ptr %29, align 8
  %834 = icmp slt i64 %833, 1
  br i1 %834, label %861, label %835
835:
  %836 = load i64, ptr %30, align 8
  br label %867
837:
  %838 = load i64, ptr %14, align 8
  %839 = add nsw i64 %744, -1
  %840 = sub i64 %839, %879
  %841 = icmp slt i64 %840, 1
  br i1 %841, label %1147, label %842
842:
  %843 = add i64 %838, 8
  br label %844
844:
  %845 = phi i64 [ %879, %842 ], [ %848, %844 ]
  %846 = phi i64 [ %840, %842 ], [ %847, %844 ]
  %847 = add nsw i64 %846, -1
  %848 = add i64 %845, 1
  %849 = shl i64 %845, 3
  %850 = add i64 %843, %849
  %851 = inttoptr i64 %850 to ptr
  %852 = load i64, ptr %851, align 8
  %853 = add i64 %849, %838
  %854 = inttoptr i64 %853 to ptr
  store i64 %852, ptr %854, align 8
  %855 = icmp samesign ugt i64 %846, 1
  br i1 %855, label %844, label %1147
856:
  %857 = icmp eq i64 %876, 0
  %858 = sub i64 %744, %743
  %859 = tail call i64 @llvm.smax.i64(i64 %858, i64 0)
  %860 = select i1 %857, i64 0, i64 %859
  br label %861
861:
  %862 = phi i64 [ %876, %856 ], [ 0, %825 ]
  %863 = phi i64 [ %860, %856 ], [ 0, %825 ]
  %864 = inttoptr i64 %832 to ptr
  %865 = add nsw i64 %832, 8
  %866 = add nsw i64 %832, 136
  br label %878
867:
  %868 = phi i64 [ 0, %835 ], [ %876, %867 ]
  %869 = phi i64 [ 0, %835 ], [ %870, %867 ]
  %870 = add nuw nsw i64 %869, 1
  %871 = shl i64 %869, 3
  %872 = add i64 %871, %836
  %873 = inttoptr i64 %872 to ptr
  %874 = load i64, ptr %873, align 8
  %875 = freeze i64 %874
  %876 = add i64 %875, %868
  %877 = icmp eq i64 %870, %833
  br i1 %877, label %856, label %867
878:
  %879 = phi i64 [ %743, %861 ], [ %884, %1008 ]
  %880 = phi i64 [ %863, %861 ], [ %883, %1008 ]
  %881 = icmp sgt i64 %880, 0
  br i1 %881, label %882, label %1234
882:
  %883 = add nsw i64 %880, -1
  %884 = add i64 %879, 1
  %885 = load i64, ptr %14, align 8
  %886 = shl i64 %879, 3
  %887 = add i64 %885, %886
  %888 = inttoptr i64 %887 to ptr
  %889 = load i64, ptr %888, align 8
  %890 = icmp eq i64 %889, -1
  br i1 %890, label %891, label %904
891:
  %892 = load i64, ptr %15, align 8
  %893 = add nsw i64 %892, -7046029254386353131
  store i64 %893, ptr %15, align 8
  %894 = add i64 %892, 4354685564936845354
  %895 = lshr i64 %894, 32
  %896 = xor i64 %895, %894
  %897 = mul i64 %896, -2960836687051489901
  %898 = lshr i64 %897, 32
  %899 = xor i64 %898, %897
  %900 = mul i64 %899, -2960836687051489901
  %901 = lshr i64 %900, 32
  %902 = mul i64 %901, %862
  %903 = lshr i64 %902, 32
  store ptr null, ptr %4, align 8
  call fastcc void @1(ptr %4, ptr nonnull %0, i64 %1, i64 %903, i64 %832)
  br label %1145
904:
  %905 = load i64, ptr %16, align 8
  %906 = shl nsw i64 %889, 3
  %907 = load i64, ptr %17, align 8
  %908 = add nsw i64 %907, 17
  %909 = mul nsw i64 %906, %908
  %910 = add nsw i64 %909, %905
  %911 = inttoptr i64 %910 to ptr
  %912 = load i64, ptr %911, align 8
  %913 = icmp slt i64 %912, 1
  %914 = load i64, ptr %30, align 8
  br i1 %913, label %915, label %925
915:
  %916 = phi i64 [ 0, %904 ], [ %933, %925 ]
  %917 = load i64, ptr %25, align 8
  %918 = add nsw i64 %917, 128
  %919 = shl i64 %912, 3
  %920 = add i64 %914, %919
  %921 = inttoptr i64 %920 to ptr
  %922 = load i64, ptr %921, align 8
  %923 = tail call i64 @llvm.smax.i64(i64 %922, i64 0)
  %924 = add nsw i64 %910, 8
  br label %935
925:
  %926 = phi i64 [ %933, %925 ], [ 0, %904 ]
  %927 = phi i64 [ %928, %925 ], [ 0, %904 ]
  %928 = add nuw nsw i64 %927, 1
  %929 = shl i64 %927, 3
  %930 = add i64 %929, %914
  %931 = inttoptr i64 %930 to ptr
  %932 = load i64, ptr %931, align 8
  %933 = add nsw i64 %932, %926
  %934 = icmp eq i64 %928, %912
  br i1 %934, label %915, label %925
935:
  %936 = phi i64 [ %916, %915 ], [ %1013, %1005 ]
  %937 = phi i64 [ %923, %915 ], [ %1012, %1005 ]
  %938 = phi i64 [ %732, %915 ], [ %1006, %1005 ]
  %939 = icmp sgt i64 %937, 0
  br i1 %939, label %1011, label %1008
940:
  %941 = load i64, ptr %15, align 8
  %942 = add nsw i64 %941, -7046029254386353131
  store i64 %942, ptr %15, align 8
  %943 = add i64 %941, 4354685564936845354
  %944 = lshr i64 %943, 32
  %945 = xor i64 %944, %943
  %946 = mul i64 %945, -2960836687051489901
  %947 = lshr i64 %946, 32
  %948 = xor i64 %947, %946
  %949 = mul i64 %948, -2960836687051489901
  %950 = lshr i64 %949, 32
  %951 = mul nuw nsw i64 %950, 3
  %952 = lshr i64 %951, 32
  %953 = add nsw i64 %952, %1092
  br label %954
954:
  %955 = phi i64 [ %953, %940 ], [ 0, %1109 ], [ 0, %1069 ], [ 0, %1066 ]
  %956 = icmp slt i64 %955, %938
  br i1 %956, label %957, label %1005
957:
  store i64 %912, ptr %864, align 8
  %958 = load i64, ptr %20, align 8
  %959 = icmp sgt i64 %958, 3
  br i1 %959, label %960, label %971
960:
  %961 = phi i64 [ %968, %960 ], [ 0, %957 ]
  %962 = shl nsw i64 %961, 3
  %963 = add nsw i64 %962, %918
  %964 = add nsw i64 %962, %865
  %965 = inttoptr i64 %963 to ptr
  %966 = load <4 x i64>, ptr %965, align 8
  %967 = inttoptr i64 %964 to ptr
  store <4 x i64> %966, ptr %967, align 8
  %968 = add nuw nsw i64 %961, 4
  %969 = add nuw nsw i64 %961, 8
  %970 = icmp sgt i64 %969, %958
  br i1 %970, label %971, label %960
971:
  %972 = phi i64 [ 0, %957 ], [ %968, %960 ]
  %973 = and i64 %958, 2
  %974 = icmp eq i64 %973, 0
  br i1 %974, label %983, label %975
975:
  %976 = shl nsw i64 %972, 3
  %977 = add nsw i64 %976, %918
  %978 = add nsw i64 %976, %865
  %979 = inttoptr i64 %977 to ptr
  %980 = load <2 x i64>, ptr %979, align 8
  %981 = inttoptr i64 %978 to ptr
  store <2 x i64> %980, ptr %981, align 8
  %982 = add nsw i64 %972, 2
  br label %983
983:
  %984 = phi i64 [ %982, %975 ], [ %972, %971 ]
  %985 = and i64 %958, 1
  %986 = icmp eq i64 %985, 0
  br i1 %986, label %994, label %987
987:
  %988 = shl i64 %984, 3
  %989 = add i64 %988, %918
  %990 = inttoptr i64 %989 to ptr
  %991 = load i64, ptr %990, align 8
  %992 = add i64 %988, %865
  %993 = inttoptr i64 %992 to ptr
  store i64 %991, ptr %993, align 8
  br label %994
994:
  %995 = load i64, ptr %31, align 8
  %996 = load i64, ptr %17, align 8
  %997 = shl nsw i64 %996, 3
  %998 = load i64, ptr %32, align 8
  %999 = add i64 %998, %1014
  %1000 = inttoptr i64 %999 to ptr
  %1001 = load i64, ptr %1000, align 8
  %1002 = mul nsw i64 %997, %1001
  %1003 = add nsw i64 %1002, %995
  %1004 = icmp sgt i64 %996, 3
  br i1 %1004, label %1111, label %1122
1005:
  %1006 = phi i64 [ %938, %954 ], [ %955, %1134 ], [ %955, %1138 ]
  %1007 = icmp eq i64 %955, 0
  br i1 %1007, label %1008, label %935
1008:
  %1009 = phi i64 [ %938, %935 ], [ %1006, %1005 ]
  %1010 = icmp slt i64 %1009, %732
  br i1 %1010, label %1145, label %878
1011:
  %1012 = add nsw i64 %937, -1
  %1013 = add i64 %936, 1
  %1014 = shl i64 %936, 3
  %1015 = load i64, ptr %31, align 8
  %1016 = load i64, ptr %17, align 8
  %1017 = shl nsw i64 %1016, 3
  %1018 = load i64, ptr %32, align 8
  %1019 = add i64 %1018, %1014
  %1020 = inttoptr i64 %1019 to ptr
  %1021 = load i64, ptr %1020, align 8
  %1022 = mul nsw i64 %1017, %1021
  %1023 = add nsw i64 %1022, %1015
  %1024 = load i64, ptr %20, align 8
  %1025 = icmp slt i64 %1024, 1
  br i1 %1025, label %1026, label %1034
1026:
  %1027 = load i64, ptr %26, align 8
  %1028 = shl nsw i64 -1, %1027
  %1029 = xor i64 %1028, -1
  %1030 = load i64, ptr %27, align 8
  %1031 = inttoptr i64 %1030 to ptr
  %1032 = tail call i64 %1031(i64 %23, i64 %1, i64 %1023, i64 %1029)
  %1033 = icmp slt i64 %1032, 1
  br i1 %1033, label %1066, label %1041
1034:
  %1035 = phi i64 [ %1036, %1034 ], [ 0, %1011 ]
  %1036 = add nuw nsw i64 %1035, 1
  %1037 = shl i64 %1035, 3
  %1038 = add i64 %1037, %918
  %1039 = inttoptr i64 %1038 to ptr
  store i64 0, ptr %1039, align 8
  %1040 = icmp eq i64 %1024, %1036
  br i1 %1040, label %1026, label %1034
1041:
  %1042 = phi i64 [ %1043, %1041 ], [ 0, %1026 ]
  %1043 = add nuw nsw i64 %1042, 1
  %1044 = shl i64 %1042, 4
  %1045 = load i64, ptr %28, align 8
  %1046 = add i64 %1045, %1044
  %1047 = inttoptr i64 %1046 to ptr
  %1048 = load i64, ptr %1047, align 8
  %1049 = or disjoint i64 %1044, 8
  %1050 = add i64 %1049, %1045
  %1051 = inttoptr i64 %1050 to ptr
  %1052 = load i64, ptr %1051, align 8
  %1053 = shl i64 %1048, 3
  %1054 = and i64 %1053, 120
  %1055 = add i64 %1054, %918
  %1056 = inttoptr i64 %1055 to ptr
  %1057 = load i64, ptr %1056, align 8
  %1058 = and i64 %1052, 31
  %1059 = shl nuw nsw i64 1, %1058
  %1060 = xor i64 %1059, %1057
  %1061 = lshr i64 %1052, 5
  %1062 = and i64 %1061, 31
  %1063 = shl nuw i64 4294967296, %1062
  %1064 = xor i64 %1060, %1063
  store i64 %1064, ptr %1056, align 8
  %1065 = icmp eq i64 %1043, %1032
  br i1 %1065, label %1066, label %1041
1066:
  %1067 = load i64, ptr %20, align 8
  %1068 = icmp slt i64 %1067, 1
  br i1 %1068, label %954, label %1072
1069:
  %1070 = load i64, ptr %20, align 8
  %1071 = icmp slt i64 %1070, 1
  br i1 %1071, label %954, label %1094
1072:
  %1073 = phi i64 [ %1074, %1072 ], [ 0, %1066 ]
  %1074 = add nuw nsw i64 %1073, 1
  %1075 = shl i64 %1073, 3
  %1076 = add i64 %1075, %918
  %1077 = inttoptr i64 %1076 to ptr
  %1078 = load i64, ptr %1077, align 8
  %1079 = load i64, ptr %25, align 8
  %1080 = add i64 %1079, %1075
  %1081 = inttoptr i64 %1080 to ptr
  %1082 = load i64, ptr %1081, align 8
  %1083 = xor i64 %1082, %1078
  store i64 %1083, ptr %1077, align 8
  %1084 = icmp eq i64 %1067, %1074
  br i1 %1084, label %1069, label %1072
1085:
  %1086 = icmp eq i64 %1101, 0
  %1087 = icmp eq i64 %1104, 0
  %1088 = xor i1 %1086, %1087
  %1089 = add nsw i64 %1107, 1024
  %1090 = select i1 %1088, i64 %1089, i64 %1107
  br label %1091
1091:
  %1092 = phi i64 [ %1107, %1094 ], [ %1090, %1085 ]
  %1093 = icmp eq i64 %1070, %1097
  br i1 %1093, label %1109, label %1094
1094:
  %1095 = phi i64 [ %1092, %1091 ], [ 0, %1069 ]
  %1096 = phi i64 [ %1097, %1091 ], [ 0, %1069 ]
  %1097 = add nuw nsw i64 %1096, 1
  %1098 = shl i64 %1096, 3
  %1099 = add i64 %1098, %918
  %1100 = inttoptr i64 %1099 to ptr
  %1101 = load i64, ptr %1100, align 8
  %1102 = add i64 %924, %1098
  %1103 = inttoptr i64 %1102 to ptr
  %1104 = load i64, ptr %1103, align 8
  %1105 = xor i64 %1104, %1101
  %1106 = tail call i64 @llvm.ctpop.i64(i64 %1105)
  %1107 = add nsw i64 %1106, %1095
  %1108 = icmp eq i64 %1096, 0
  br i1 %1108, label %1091, label %1085
1109:
  %1110 = icmp eq i64 %1092, 0
  br i1 %1110, label %954, label %940
1111:
  %1112 = phi i64 [ %1119, %1111 ], [ 0, %994 ]
  %1113 = shl nsw i64 %1112, 3
  %1114 = add nsw i64 %1113, %1003
  %1115 = add nsw i64 %1113, %866
  %1116 = inttoptr i64 %1114 to ptr
  %1117 = load <4 x i64>, ptr %1116, align 8
  %1118 = inttoptr i64 %1115 to ptr
  store <4 x i64> %1117, ptr %1118, align 8
  %1119 = add nuw nsw i64 %1112, 4
  %1120 = add nuw nsw i64 %1112, 8
  %1121 = icmp sgt i64 %1120, %996
  br i1 %1121, label %1122, label %1111
1122:
  %1123 = phi i64 [ 0, %994 ], [ %1119, %1111 ]
  %1124 = and i64 %996, 2
  %1125 = icmp eq i64 %1124, 0
  br i1 %1125, label %1134, label %1126
1126:
  %1127 = shl nsw i64 %1123, 3
  %1128 = add nsw i64 %1127, %1003
  %1129 = add nsw i64 %1127, %866
  %1130 = inttoptr i64 %1128 to ptr
  %1131 = load <2 x i64>, ptr %1130, align 8
  %1132 = inttoptr i64 %1129 to ptr
  store <2 x i64> %1131, ptr %1132, align 8
  %1133 = add nsw i64 %1123, 2
  br label %1134
1134:
  %1135 = phi i64 [ %1133, %1126 ], [ %1123, %1122 ]
  %1136 = and i64 %996, 1
  %1137 = icmp eq i64 %1136, 0
  br i1 %1137, label %1005, label %1138
1138:
  %1139 = shl i64 %1135, 3
  %1140 = add i64 %1139, %1003
  %1141 = inttoptr i64 %1140 to ptr
  %1142 = load i64, ptr %1141, align 8
  %1143 = add i64 %1139, %866
  %1144 = inttoptr i64 %1143 to ptr
  store i64 %1142, ptr %1144, align 8
  br label %1005
1145:
  %1146 = icmp slt i64 %879, 0
  br i1 %1146, label %1234, label %837
1147:
  %1148 = sub nsw i64 %879, %740
  %1149 = tail call i64 @llvm.smax.i64(i64 %1148, i64 %743)
  br label %741
1150:
  %1151 = phi i64 [ %771, %770 ], [ %765, %774 ]
  %1152 = icmp sgt i64 %1151, 4
  br i1 %1152, label %660, label %670
1153:
  %1154 = phi i64 [ %1161, %1153 ], [ 0, %660 ]
  %1155 = shl nsw i64 %1154, 3
  %1156 = add nsw i64 %1155, %666
  %1157 = add nsw i64 %1155, %668
  %1158 = inttoptr i64 %1156 to ptr
  %1159 = load <4 x i64>, ptr %1158, align 8
  %1160 = inttoptr i64 %1157 to ptr
  store <4 x i64> %1159, ptr %1160, align 8
  %1161 = add nuw nsw i64 %1154, 4
  %1162 = add nuw nsw i64 %1154, 8
  %1163 = icmp sgt i64 %1162, %662
  br i1 %1163, label %1164, label %1153
1164:
  %1165 = phi i64 [ 0, %660 ], [ %1161, %1153 ]
  %1166 = and i64 %662, 2
  %1167 = icmp eq i64 %1166, 0
  br i1 %1167, label %1176, label %1168
1168:
  %1169 = shl nsw i64 %1165, 3
  %1170 = add nsw i64 %1169, %666
  %1171 = add nsw i64 %1169, %668
  %1172 = inttoptr i64 %1170 to ptr
  %1173 = load <2 x i64>, ptr %1172, align 8
  %1174 = inttoptr i64 %1171 to ptr
  store <2 x i64> %1173, ptr %1174, align 8
  %1175 = add nsw i64 %1165, 2
  br label %1176
1176:
  %1177 = phi i64 [ %1175, %1168 ], [ %1165, %1164 ]
  %1178 = and i64 %662, 1
  %1179 = icmp eq i64 %1178, 0
  br i1 %1179, label %1187, label %1180
1180:
  %1181 = shl i64 %1177, 3
  %1182 = add i64 %1181, %666
  %1183 = inttoptr i64 %1182 to ptr
  %1184 = load i64, ptr %1183, align 8
  %1185 = add i64 %1181, %668
  %1186 = inttoptr i64 %1185 to ptr
  store i64 %1184, ptr %1186, align 8
  br label %1187
1187:
  %1188 = sub nsw i64 %745, %652
  %1189 = load i64, ptr %17, align 8
  %1190 = add nsw i64 %1189, 17
  %1191 = mul nsw i64 %1190, %1188
  %1192 = load i64, ptr %19, align 8
  %1193 = add i64 %655, 8
  %1194 = mul nsw i64 %1190, %1193
  %1195 = add nsw i64 %1194, %1192
  %1196 = load i64, ptr %16, align 8
  %1197 = add nsw i64 %1196, %1194
  %1198 = icmp sgt i64 %1191, 3
  br i1 %1198, label %1199, label %1210
1199:
  %1200 = phi i64 [ %1207, %1199 ], [ 0, %1187 ]
  %1201 = shl nsw i64 %1200, 3
  %1202 = add nsw i64 %1201, %1195
  %1203 = add nsw i64 %1201, %1197
  %1204 = inttoptr i64 %1202 to ptr
  %1205 = load <4 x i64>, ptr %1204, align 8
  %1206 = inttoptr i64 %1203 to ptr
  store <4 x i64> %1205, ptr %1206, align 8
  %1207 = add nuw nsw i64 %1200, 4
  %1208 = add nuw nsw i64 %1200, 8
  %1209 = icmp sgt i64 %1208, %1191
  br i1 %1209, label %1210, label %1199
1210:
  %1211 = phi i64 [ 0, %1187 ], [ %1207, %1199 ]
  %1212 = and i64 %1191, 2
  %1213 = icmp eq i64 %1212, 0
  br i1 %1213, label %1222, label %1214
1214:
  %1215 = shl nsw i64 %1211, 3
  %1216 = add nsw i64 %1215, %1195
  %1217 = add nsw i64 %1215, %1197
  %1218 = inttoptr i64 %1216 to ptr
  %1219 = load <2 x i64>, ptr %1218, align 8
  %1220 = inttoptr i64 %1217 to ptr
  store <2 x i64> %1219, ptr %1220, align 8
  %1221 = add nsw i64 %1211, 2
  br label %1222
1222:
  %1223 = phi i64 [ %1221, %1214 ], [ %1211, %1210 ]
  %1224 = and i64 %1191, 1
  %1225 = icmp eq i64 %1224, 0
  br i1 %1225, label %1233, label %1226
1226:
  %1227 = shl i64 %1223, 3
  %1228 = add i64 %1227, %1195
  %1229 = inttoptr i64 %1228 to ptr
  %1230 = load i64, ptr %1229, align 8
  %1231 = add i64 %1227, %1197
  %1232 = inttoptr i64 %1231 to ptr
  store i64 %1230, ptr %1232, align 8
  br label %1233
1233:
  store i64 %745, ptr %10, align 8
  br label %1234
1234:
  %1235 = load i64, ptr %5, align 8
  %1236 = icmp slt i64 %1235, %7
  br i1 %1236, label %1237, label %1240
1237:
  %1238 = load i64, ptr %10, align 8
  %1239 = icmp eq i64 %1238, 0
  br i1 %1239, label %1240, label %33
1240:
  %1241 = phi i64 [ 0, %3 ], [ 0, %9 ], [ %1151, %670 ], [ 0, %1237 ], [ 0, %1234 ]
  ret i64 %1241
}
define i64 @examine(ptr %0, i64 %1, i64 %2) nounwind {
  %4 = getelementptr i8, ptr %0, i64 8
  %5 = load i64, ptr %4, align 8
  %6 = ptrtoint ptr %0 to i64
  %7 = inttoptr i64 %5 to ptr
  %8 = tail call i64 %7(i64 %6, i64 %1, i64 %2, i64 0)
  %9 = getelementptr i8, ptr %0, i64 280
  %10 = load i64, ptr %9, align 8
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = icmp eq i64 %12, 0
  %14 = select i1 %13, i64 %8, i64 1
  %15 = icmp eq i64 %14, 0
  br i1 %15, label %16, label %25
16:
  %17 = load i64, ptr %0, align 8
  %18 = inttoptr i64 %17 to ptr
  %19 = tail call i64 %18(i64 %6, i64 %1, i64 %2)
  %20 = load i64, ptr %9, align 8
  %21 = inttoptr i64 %20 to ptr
  %22 = load i64, ptr %21, align 8
  %23 = icmp eq i64 %22, 0
  %24 = select i1 %23, i64 %19, i64 1
  br label %25
25:
  %26 = phi i64 [ %24, %16 ], [ %14, %3 ]
  ret i64 %26
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.usub.sat.i64(i64, i64)
