; made from 35d85b42f85ae00714922762e3a45b157b2abe8cdf25eae6d7c05082d2b8cf09
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
@0 = private constant [8 x i64] [i64 1, i64 1024, i64 1024, i64 1024, i64 1024, i64 1024, i64 1024, i64 4611686018427387904], align 8
define internal fastcc void @record_step_0(ptr noalias nonnull writeonly %0, ptr %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = getelementptr i8, ptr %1, i64 312
  %7 = load i64, ptr %6, align 8
  br label %8
8:
  %9 = phi i64 [ 0, %5 ], [ %10, %92 ]
  %10 = add nuw nsw i64 %9, 1
  br label %11
11:
  %12 = phi i64 [ 0, %8 ], [ %21, %11 ]
  %13 = phi i64 [ %10, %8 ], [ %15, %11 ]
  %14 = phi i64 [ 0, %8 ], [ %16, %11 ]
  %15 = add nsw i64 %13, -1
  %16 = add nuw nsw i64 %14, 1
  %17 = shl i64 %14, 3
  %18 = add i64 %7, %17
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = add nsw i64 %20, %12
  %22 = icmp sgt i64 %13, 1
  br i1 %22, label %11, label %92
23:
  %24 = inttoptr i64 %4 to ptr
  store i64 %9, ptr %24, align 8
  %25 = getelementptr i8, ptr %1, i64 288
  %26 = getelementptr i8, ptr %1, i64 32
  %27 = getelementptr i8, ptr %1, i64 320
  %28 = shl i64 %3, 3
  %29 = load i64, ptr %25, align 8
  %30 = load i64, ptr %26, align 8
  %31 = shl nsw i64 %30, 3
  %32 = load i64, ptr %27, align 8
  %33 = add i64 %32, %28
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = mul nsw i64 %31, %35
  %37 = add nsw i64 %36, %29
  %38 = add nsw i64 %4, 8
  %39 = getelementptr i8, ptr %1, i64 80
  %40 = load i64, ptr %39, align 8
  %41 = icmp slt i64 %40, 1
  br i1 %41, label %42, label %55
42:
  %43 = getelementptr i8, ptr %1, i64 72
  %44 = load i64, ptr %43, align 8
  %45 = shl nsw i64 -1, %44
  %46 = xor i64 %45, -1
  %47 = getelementptr i8, ptr %1, i64 16
  %48 = load i64, ptr %47, align 8
  %49 = ptrtoint ptr %1 to i64
  %50 = inttoptr i64 %48 to ptr
  %51 = tail call i64 %50(i64 %49, i64 %2, i64 %37, i64 %46)
  %52 = icmp slt i64 %51, 1
  br i1 %52, label %87, label %53
53:
  %54 = getelementptr i8, ptr %1, i64 336
  br label %62
55:
  %56 = phi i64 [ %57, %55 ], [ 0, %23 ]
  %57 = add nuw nsw i64 %56, 1
  %58 = shl i64 %56, 3
  %59 = add i64 %58, %38
  %60 = inttoptr i64 %59 to ptr
  store i64 0, ptr %60, align 8
  %61 = icmp eq i64 %40, %57
  br i1 %61, label %42, label %55
62:
  %63 = phi i64 [ 0, %53 ], [ %64, %62 ]
  %64 = add nuw nsw i64 %63, 1
  %65 = shl i64 %63, 4
  %66 = load i64, ptr %54, align 8
  %67 = add i64 %66, %65
  %68 = inttoptr i64 %67 to ptr
  %69 = load i64, ptr %68, align 8
  %70 = or disjoint i64 %65, 8
  %71 = add i64 %70, %66
  %72 = inttoptr i64 %71 to ptr
  %73 = load i64, ptr %72, align 8
  %74 = shl i64 %69, 3
  %75 = and i64 %74, 120
  %76 = add i64 %75, %38
  %77 = inttoptr i64 %76 to ptr
  %78 = load i64, ptr %77, align 8
  %79 = and i64 %73, 31
  %80 = shl nuw nsw i64 1, %79
  %81 = xor i64 %80, %78
  %82 = lshr i64 %73, 5
  %83 = and i64 %82, 31
  %84 = shl nuw i64 4294967296, %83
  %85 = xor i64 %81, %84
  store i64 %85, ptr %77, align 8
  %86 = icmp eq i64 %64, %51
  br i1 %86, label %87, label %62
87:
  %88 = load i64, ptr %39, align 8
  %89 = icmp slt i64 %88, 1
  br i1 %89, label %107, label %90
90:
  %91 = getelementptr i8, ptr %1, i64 616
  br label %94
92:
  %93 = icmp slt i64 %3, %21
  br i1 %93, label %23, label %8
94:
  %95 = phi i64 [ 0, %90 ], [ %96, %94 ]
  %96 = add nuw nsw i64 %95, 1
  %97 = shl i64 %95, 3
  %98 = add i64 %97, %38
  %99 = inttoptr i64 %98 to ptr
  %100 = load i64, ptr %99, align 8
  %101 = load i64, ptr %91, align 8
  %102 = add i64 %101, %97
  %103 = inttoptr i64 %102 to ptr
  %104 = load i64, ptr %103, align 8
  %105 = xor i64 %104, %100
  store i64 %105, ptr %99, align 8
  %106 = icmp eq i64 %96, %88
  br i1 %106, label %107, label %94
107:
  %108 = load i64, ptr %25, align 8
  %109 = load i64, ptr %26, align 8
  %110 = shl nsw i64 %109, 3
  %111 = load i64, ptr %27, align 8
  %112 = add i64 %111, %28
  %113 = inttoptr i64 %112 to ptr
  %114 = load i64, ptr %113, align 8
  %115 = mul nsw i64 %110, %114
  %116 = add nsw i64 %115, %108
  %117 = add nsw i64 %4, 136
  %118 = icmp slt i64 %109, 4
  br i1 %118, label %130, label %119
119:
  %120 = phi i64 [ %128, %119 ], [ 4, %107 ]
  %121 = phi i64 [ %120, %119 ], [ 0, %107 ]
  %122 = shl nsw i64 %121, 3
  %123 = add nsw i64 %122, %116
  %124 = add nsw i64 %122, %117
  %125 = inttoptr i64 %123 to ptr
  %126 = load <4 x i64>, ptr %125, align 8
  %127 = inttoptr i64 %124 to ptr
  store <4 x i64> %126, ptr %127, align 8
  %128 = add nuw nsw i64 %120, 4
  %129 = icmp sgt i64 %128, %109
  br i1 %129, label %130, label %119
130:
  %131 = phi i64 [ 0, %107 ], [ %120, %119 ]
  %132 = and i64 %109, 2
  %133 = icmp eq i64 %132, 0
  br i1 %133, label %142, label %134
134:
  %135 = shl nsw i64 %131, 3
  %136 = add nsw i64 %135, %116
  %137 = add nsw i64 %135, %117
  %138 = inttoptr i64 %136 to ptr
  %139 = load <2 x i64>, ptr %138, align 8
  %140 = inttoptr i64 %137 to ptr
  store <2 x i64> %139, ptr %140, align 8
  %141 = or disjoint i64 %131, 2
  br label %142
142:
  %143 = phi i64 [ %141, %134 ], [ %131, %130 ]
  %144 = and i64 %109, 1
  %145 = icmp eq i64 %144, 0
  br i1 %145, label %153, label %146
146:
  %147 = shl i64 %143, 3
  %148 = add i64 %147, %116
  %149 = inttoptr i64 %148 to ptr
  %150 = load i64, ptr %149, align 8
  %151 = add i64 %147, %117
  %152 = inttoptr i64 %151 to ptr
  store i64 %150, ptr %152, align 8
  br label %153
153:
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
  %22 = phi i64 [ 0, %112 ], [ %116, %230 ]
  %23 = icmp eq i64 %22, %113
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
  br i1 %97, label %112, label %98
98:
  %99 = load i64, ptr %18, align 8
  br label %100
100:
  %101 = phi i64 [ 0, %98 ], [ %108, %100 ]
  %102 = phi i64 [ 0, %98 ], [ %103, %100 ]
  %103 = add nuw nsw i64 %102, 1
  %104 = shl i64 %102, 3
  %105 = add i64 %104, %99
  %106 = inttoptr i64 %105 to ptr
  %107 = load i64, ptr %106, align 8
  %108 = add nsw i64 %107, %101
  %109 = icmp eq i64 %103, %96
  br i1 %109, label %110, label %100
110:
  %111 = tail call i64 @llvm.smax.i64(i64 %108, i64 0)
  br label %112
112:
  %113 = phi i64 [ 0, %95 ], [ %111, %110 ]
  %114 = add i64 %29, 8
  br label %21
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
  %129 = mul nsw i64 %128, %114
  %130 = add nsw i64 %127, %129
  %131 = add nsw i64 %130, 136
  %132 = icmp sgt i64 %118, 3
  br i1 %132, label %133, label %204
133:
  %134 = tail call i64 @llvm.usub.sat.i64(i64 %118, i64 12)
  %135 = icmp samesign ult i64 %118, 13
  br i1 %135, label %169, label %136
136:
  %137 = phi i64 [ %166, %136 ], [ 0, %133 ]
  %138 = phi i64 [ %167, %136 ], [ 0, %133 ]
  %139 = shl nsw i64 %138, 3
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
  %166 = or i64 %137, %165
  %167 = add nuw nsw i64 %138, 12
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
  call fastcc void @record_step_0(ptr %3, ptr nonnull %0, i64 %1, i64 %22, i64 %130)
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
  %8 = getelementptr i8, ptr %0, i64 592
  %9 = getelementptr i8, ptr %0, i64 608
  %10 = getelementptr i8, ptr %0, i64 384
  %11 = getelementptr i8, ptr %0, i64 80
  %12 = getelementptr i8, ptr %0, i64 584
  %13 = getelementptr i8, ptr %0, i64 32
  %14 = getelementptr i8, ptr %0, i64 64
  %15 = getelementptr i8, ptr %0, i64 56
  %16 = getelementptr i8, ptr %0, i64 600
  %17 = getelementptr i8, ptr %0, i64 8
  %18 = ptrtoint ptr %0 to i64
  %19 = getelementptr i8, ptr %0, i64 280
  %20 = getelementptr i8, ptr %0, i64 616
  %21 = getelementptr i8, ptr %0, i64 72
  %22 = getelementptr i8, ptr %0, i64 16
  %23 = getelementptr i8, ptr %0, i64 336
  %24 = getelementptr i8, ptr %0, i64 40
  %25 = getelementptr i8, ptr %0, i64 312
  %26 = getelementptr i8, ptr %0, i64 288
  %27 = getelementptr i8, ptr %0, i64 320
  br label %28
28:
  %29 = load i64, ptr %5, align 8
  %30 = icmp slt i64 %29, %7
  br i1 %30, label %31, label %1254
31:
  %32 = load i64, ptr %8, align 8
  %33 = icmp eq i64 %32, 0
  br i1 %33, label %1254, label %34
34:
  %35 = tail call i64 @llvm.smax.i64(i64 %32, i64 0)
  %36 = icmp eq i64 %35, 0
  br i1 %36, label %37, label %687
37:
  %38 = load i64, ptr %9, align 8
  %39 = load i64, ptr %10, align 8
  %40 = add nsw i64 %39, -7046029254386353131
  store i64 %40, ptr %10, align 8
  %41 = add i64 %39, 4354685564936845354
  %42 = lshr i64 %41, 32
  %43 = xor i64 %42, %41
  %44 = mul i64 %43, -2960836687051489901
  %45 = lshr i64 %44, 32
  %46 = xor i64 %45, %44
  %47 = mul i64 %46, -2960836687051489901
  %48 = lshr i64 %47, 32
  %49 = mul i64 %48, %32
  %50 = lshr i64 %49, 32
  %51 = shl nuw nsw i64 %50, 3
  %52 = add i64 %51, %38
  %53 = inttoptr i64 %52 to ptr
  %54 = load i64, ptr %53, align 8
  store i64 %41, ptr %10, align 8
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
  %67 = add nsw i64 %32, -1
  %68 = sub i64 %67, %50
  %69 = icmp slt i64 %68, 1
  br i1 %69, label %695, label %70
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
  br i1 %83, label %72, label %695
84:
  switch i64 %62, label %178 [
    i64 2, label %85
    i64 3, label %105
  ]
85:
  %86 = sub nsw i64 %32, %50
  br label %87
87:
  %88 = phi i64 [ %86, %85 ], [ %103, %87 ]
  %89 = phi i64 [ 3, %85 ], [ %91, %87 ]
  %90 = phi i64 [ %41, %85 ], [ %92, %87 ]
  %91 = add nsw i64 %89, -1
  %92 = add nsw i64 %90, -7046029254386353131
  %93 = add i64 %90, 4354685564936845354
  %94 = lshr i64 %93, 32
  %95 = xor i64 %94, %93
  %96 = mul i64 %95, -2960836687051489901
  %97 = lshr i64 %96, 32
  %98 = xor i64 %97, %96
  %99 = mul i64 %98, -2960836687051489901
  %100 = lshr i64 %99, 32
  %101 = mul i64 %100, %88
  %102 = lshr i64 %101, 32
  %103 = add nuw nsw i64 %102, 1
  %104 = icmp samesign ugt i64 %89, 1
  br i1 %104, label %87, label %277
105:
  %106 = sub nsw i64 %32, %50
  br label %112
107:
  %108 = add i64 %39, 1663341875487337577
  store i64 %108, ptr %10, align 8
  %109 = icmp slt i64 %50, %32
  br i1 %109, label %110, label %695
110:
  %111 = add i64 %38, 8
  br label %130
112:
  %113 = phi i64 [ %106, %105 ], [ %128, %112 ]
  %114 = phi i64 [ 3, %105 ], [ %116, %112 ]
  %115 = phi i64 [ %41, %105 ], [ %117, %112 ]
  %116 = add nsw i64 %114, -1
  %117 = add nsw i64 %115, -7046029254386353131
  %118 = add i64 %115, 4354685564936845354
  %119 = lshr i64 %118, 32
  %120 = xor i64 %119, %118
  %121 = mul i64 %120, -2960836687051489901
  %122 = lshr i64 %121, 32
  %123 = xor i64 %122, %121
  %124 = mul i64 %123, -2960836687051489901
  %125 = lshr i64 %124, 32
  %126 = mul i64 %125, %113
  %127 = lshr i64 %126, 32
  %128 = add nuw nsw i64 %127, 1
  %129 = icmp samesign ugt i64 %114, 1
  br i1 %129, label %112, label %107
130:
  %131 = phi i64 [ %128, %110 ], [ %273, %270 ]
  %132 = phi i64 [ %50, %110 ], [ %271, %270 ]
  %133 = phi i64 [ %32, %110 ], [ %272, %270 ]
  %134 = shl i64 %132, 3
  %135 = add i64 %134, %38
  %136 = inttoptr i64 %135 to ptr
  %137 = load i64, ptr %136, align 8
  %138 = icmp eq i64 %137, -1
  br i1 %138, label %176, label %139
139:
  %140 = load i64, ptr %11, align 8
  %141 = add i64 %140, -1
  %142 = tail call i64 @llvm.smax.i64(i64 %141, i64 0)
  %143 = add nuw i64 %142, 1
  br label %144
144:
  %145 = phi i64 [ 1, %139 ], [ %148, %147 ]
  %146 = icmp eq i64 %145, %143
  br i1 %146, label %296, label %147
147:
  %148 = add nuw i64 %145, 1
  %149 = load i64, ptr %12, align 8
  %150 = load i64, ptr %13, align 8
  %151 = add nsw i64 %150, 17
  %152 = mul i64 %151, %137
  %153 = add i64 %152, %145
  %154 = shl i64 %153, 3
  %155 = add i64 %149, 8
  %156 = add i64 %155, %154
  %157 = inttoptr i64 %156 to ptr
  %158 = load i64, ptr %157, align 8
  %159 = icmp eq i64 %158, 0
  br i1 %159, label %144, label %296
160:
  %161 = add nsw i64 %133, -1
  %162 = sub i64 %161, %132
  %163 = icmp slt i64 %162, 1
  br i1 %163, label %317, label %164
164:
  %165 = phi i64 [ %167, %164 ], [ %162, %160 ]
  %166 = phi i64 [ %168, %164 ], [ %132, %160 ]
  %167 = add nsw i64 %165, -1
  %168 = add i64 %166, 1
  %169 = shl i64 %166, 3
  %170 = add i64 %111, %169
  %171 = inttoptr i64 %170 to ptr
  %172 = load i64, ptr %171, align 8
  %173 = add i64 %169, %38
  %174 = inttoptr i64 %173 to ptr
  store i64 %172, ptr %174, align 8
  %175 = icmp samesign ugt i64 %165, 1
  br i1 %175, label %164, label %317
176:
  %177 = add nsw i64 %132, 1
  br label %270
178:
  %179 = add nsw i64 %32, -1
  %180 = sub i64 %179, %50
  %181 = icmp slt i64 %180, 1
  br i1 %181, label %319, label %182
182:
  %183 = add i64 %38, 8
  br label %184
184:
  %185 = phi i64 [ %180, %182 ], [ %187, %184 ]
  %186 = phi i64 [ %50, %182 ], [ %188, %184 ]
  %187 = add nsw i64 %185, -1
  %188 = add nuw i64 %186, 1
  %189 = shl i64 %186, 3
  %190 = add i64 %183, %189
  %191 = inttoptr i64 %190 to ptr
  %192 = load i64, ptr %191, align 8
  %193 = add i64 %189, %38
  %194 = inttoptr i64 %193 to ptr
  store i64 %192, ptr %194, align 8
  %195 = icmp samesign ugt i64 %185, 1
  br i1 %195, label %184, label %319
196:
  %197 = sub i64 %50, %179
  %198 = icmp slt i64 %197, 0
  br i1 %198, label %199, label %202
199:
  %200 = sub nsw i64 0, %197
  %201 = add i64 %38, -8
  br label %203
202:
  store i64 -1, ptr %53, align 8
  br label %698
203:
  %204 = phi i64 [ %200, %199 ], [ %206, %203 ]
  %205 = phi i64 [ %179, %199 ], [ %207, %203 ]
  %206 = add nsw i64 %204, -1
  %207 = add i64 %205, -1
  %208 = shl i64 %205, 3
  %209 = add i64 %201, %208
  %210 = inttoptr i64 %209 to ptr
  %211 = load i64, ptr %210, align 8
  %212 = add i64 %208, %38
  %213 = inttoptr i64 %212 to ptr
  store i64 %211, ptr %213, align 8
  %214 = icmp samesign ugt i64 %204, 1
  br i1 %214, label %203, label %202
215:
  %216 = load i64, ptr %10, align 8
  %217 = add nsw i64 %216, -7046029254386353131
  store i64 %217, ptr %10, align 8
  %218 = add i64 %216, 4354685564936845354
  %219 = lshr i64 %218, 32
  %220 = xor i64 %219, %218
  %221 = mul i64 %220, -2960836687051489901
  %222 = lshr i64 %221, 32
  %223 = xor i64 %222, %221
  %224 = mul i64 %223, -2960836687051489901
  %225 = lshr i64 %224, 32
  %226 = mul i64 %225, %32
  %227 = lshr i64 %226, 32
  %228 = icmp eq i64 %62, 5
  %229 = sub i64 %227, %179
  %230 = sub nsw i64 0, %229
  %231 = icmp slt i64 %229, 0
  br i1 %228, label %232, label %251
232:
  br i1 %231, label %233, label %235
233:
  %234 = add i64 %38, -8
  br label %239
235:
  %236 = shl nuw nsw i64 %227, 3
  %237 = add i64 %236, %38
  %238 = inttoptr i64 %237 to ptr
  store i64 -1, ptr %238, align 8
  br label %698
239:
  %240 = phi i64 [ %230, %233 ], [ %242, %239 ]
  %241 = phi i64 [ %179, %233 ], [ %243, %239 ]
  %242 = add nsw i64 %240, -1
  %243 = add i64 %241, -1
  %244 = shl i64 %241, 3
  %245 = add i64 %234, %244
  %246 = inttoptr i64 %245 to ptr
  %247 = load i64, ptr %246, align 8
  %248 = add i64 %244, %38
  %249 = inttoptr i64 %248 to ptr
  store i64 %247, ptr %249, align 8
  %250 = icmp sgt i64 %240, 1
  br i1 %250, label %239, label %235
251:
  br i1 %231, label %252, label %254
252:
  %253 = add i64 %38, -8
  br label %258
254:
  %255 = shl nuw nsw i64 %227, 3
  %256 = add i64 %255, %38
  %257 = inttoptr i64 %256 to ptr
  store i64 %54, ptr %257, align 8
  br label %698
258:
  %259 = phi i64 [ %230, %252 ], [ %261, %258 ]
  %260 = phi i64 [ %179, %252 ], [ %262, %258 ]
  %261 = add nsw i64 %259, -1
  %262 = add i64 %260, -1
  %263 = shl i64 %260, 3
  %264 = add i64 %253, %263
  %265 = inttoptr i64 %264 to ptr
  %266 = load i64, ptr %265, align 8
  %267 = add i64 %263, %38
  %268 = inttoptr i64 %267 to ptr
  store i64 %266, ptr %268, align 8
  %269 = icmp sgt i64 %259, 1
  br i1 %269, label %258, label %254
270:
  %271 = phi i64 [ %132, %317 ], [ %177, %176 ]
  %272 = phi i64 [ %161, %317 ], [ %133, %176 ]
  %273 = phi i64 [ %318, %317 ], [ %131, %176 ]
  %274 = icmp ne i64 %273, 0
  %275 = icmp slt i64 %271, %272
  %276 = select i1 %274, i1 %275, i1 false
  br i1 %276, label %130, label %695
277:
  %278 = add i64 %39, 1663341875487337577
  store i64 %278, ptr %10, align 8
  %279 = sub nsw i64 %32, %103
  %280 = sub i64 %279, %50
  %281 = icmp slt i64 %280, 1
  br i1 %281, label %695, label %282
282:
  %283 = phi i64 [ %285, %282 ], [ %280, %277 ]
  %284 = phi i64 [ %286, %282 ], [ %50, %277 ]
  %285 = add nsw i64 %283, -1
  %286 = add nuw i64 %284, 1
  %287 = add nsw i64 %284, %103
  %288 = shl i64 %287, 3
  %289 = add i64 %288, %38
  %290 = inttoptr i64 %289 to ptr
  %291 = load i64, ptr %290, align 8
  %292 = shl i64 %284, 3
  %293 = add i64 %292, %38
  %294 = inttoptr i64 %293 to ptr
  store i64 %291, ptr %294, align 8
  %295 = icmp samesign ugt i64 %283, 1
  br i1 %295, label %282, label %695
296:
  %297 = phi i64 [ %145, %147 ], [ 0, %144 ]
  br label %298
298:
  %299 = phi i64 [ 1, %296 ], [ %302, %301 ]
  %300 = icmp eq i64 %299, %143
  br i1 %300, label %314, label %301
301:
  %302 = add nuw i64 %299, 1
  %303 = load i64, ptr %12, align 8
  %304 = load i64, ptr %13, align 8
  %305 = add nsw i64 %304, 17
  %306 = mul i64 %305, %54
  %307 = add i64 %306, %299
  %308 = shl i64 %307, 3
  %309 = add i64 %303, 8
  %310 = add i64 %309, %308
  %311 = inttoptr i64 %310 to ptr
  %312 = load i64, ptr %311, align 8
  %313 = icmp eq i64 %312, 0
  br i1 %313, label %298, label %314
314:
  %315 = phi i64 [ %299, %301 ], [ 0, %298 ]
  %316 = icmp eq i64 %297, %315
  br i1 %316, label %160, label %176
317:
  %318 = add nsw i64 %131, -1
  br label %270
319:
  %320 = icmp eq i64 %62, 4
  br i1 %320, label %196, label %215
321:
  %322 = phi i64 [ %701, %700 ], [ %699, %698 ]
  %323 = load i64, ptr %10, align 8
  %324 = add nsw i64 %323, -7046029254386353131
  store i64 %324, ptr %10, align 8
  %325 = add i64 %323, 4354685564936845354
  %326 = lshr i64 %325, 32
  %327 = xor i64 %326, %325
  %328 = mul i64 %327, -2960836687051489901
  %329 = lshr i64 %328, 32
  %330 = xor i64 %329, %328
  %331 = mul i64 %330, -2960836687051489901
  %332 = icmp ult i64 %331, 6148914694099828736
  br i1 %332, label %333, label %615
333:
  %334 = load i64, ptr %9, align 8
  store i64 %325, ptr %10, align 8
  %335 = add i64 %323, -2691343689449507777
  %336 = lshr i64 %335, 32
  %337 = xor i64 %336, %335
  %338 = mul i64 %337, -2960836687051489901
  %339 = lshr i64 %338, 32
  %340 = xor i64 %339, %338
  %341 = mul i64 %340, -2960836687051489901
  %342 = lshr i64 %341, 32
  %343 = mul i64 %342, %322
  %344 = lshr i64 %343, 32
  %345 = shl nuw nsw i64 %344, 3
  %346 = add i64 %334, %345
  %347 = inttoptr i64 %346 to ptr
  %348 = load i64, ptr %347, align 8
  store i64 %335, ptr %10, align 8
  %349 = add i64 %323, 8709371129873690708
  %350 = lshr i64 %349, 32
  %351 = xor i64 %350, %349
  %352 = mul i64 %351, -2960836687051489901
  %353 = lshr i64 %352, 32
  %354 = xor i64 %353, %352
  %355 = mul i64 %354, -2960836687051489901
  %356 = lshr i64 %355, 61
  %357 = icmp ult i64 %355, 4611686018427387904
  %358 = icmp eq i64 %348, -1
  %359 = select i1 %357, i1 true, i1 %358
  br i1 %359, label %360, label %378
360:
  %361 = add nsw i64 %322, -1
  %362 = sub i64 %361, %344
  %363 = icmp slt i64 %362, 1
  br i1 %363, label %700, label %364
364:
  %365 = add i64 %334, 8
  br label %366
366:
  %367 = phi i64 [ %362, %364 ], [ %369, %366 ]
  %368 = phi i64 [ %344, %364 ], [ %370, %366 ]
  %369 = add nsw i64 %367, -1
  %370 = add nuw i64 %368, 1
  %371 = shl i64 %368, 3
  %372 = add i64 %365, %371
  %373 = inttoptr i64 %372 to ptr
  %374 = load i64, ptr %373, align 8
  %375 = add i64 %371, %334
  %376 = inttoptr i64 %375 to ptr
  store i64 %374, ptr %376, align 8
  %377 = icmp samesign ugt i64 %367, 1
  br i1 %377, label %366, label %700
378:
  switch i64 %356, label %472 [
    i64 2, label %379
    i64 3, label %399
  ]
379:
  %380 = sub nsw i64 %322, %344
  br label %381
381:
  %382 = phi i64 [ %380, %379 ], [ %397, %381 ]
  %383 = phi i64 [ 3, %379 ], [ %385, %381 ]
  %384 = phi i64 [ %335, %379 ], [ %386, %381 ]
  %385 = add nsw i64 %383, -1
  %386 = add nsw i64 %384, -7046029254386353131
  %387 = add i64 %384, 4354685564936845354
  %388 = lshr i64 %387, 32
  %389 = xor i64 %388, %387
  %390 = mul i64 %389, -2960836687051489901
  %391 = lshr i64 %390, 32
  %392 = xor i64 %391, %390
  %393 = mul i64 %392, -2960836687051489901
  %394 = lshr i64 %393, 32
  %395 = mul i64 %394, %382
  %396 = lshr i64 %395, 32
  %397 = add nuw nsw i64 %396, 1
  %398 = icmp samesign ugt i64 %383, 1
  br i1 %398, label %381, label %571
399:
  %400 = sub nsw i64 %322, %344
  br label %406
401:
  %402 = add i64 %323, -5382687378899015554
  store i64 %402, ptr %10, align 8
  %403 = icmp slt i64 %344, %322
  br i1 %403, label %404, label %700
404:
  %405 = add i64 %334, 8
  br label %424
406:
  %407 = phi i64 [ %400, %399 ], [ %422, %406 ]
  %408 = phi i64 [ 3, %399 ], [ %410, %406 ]
  %409 = phi i64 [ %335, %399 ], [ %411, %406 ]
  %410 = add nsw i64 %408, -1
  %411 = add nsw i64 %409, -7046029254386353131
  %412 = add i64 %409, 4354685564936845354
  %413 = lshr i64 %412, 32
  %414 = xor i64 %413, %412
  %415 = mul i64 %414, -2960836687051489901
  %416 = lshr i64 %415, 32
  %417 = xor i64 %416, %415
  %418 = mul i64 %417, -2960836687051489901
  %419 = lshr i64 %418, 32
  %420 = mul i64 %419, %407
  %421 = lshr i64 %420, 32
  %422 = add nuw nsw i64 %421, 1
  %423 = icmp samesign ugt i64 %408, 1
  br i1 %423, label %406, label %401
424:
  %425 = phi i64 [ %422, %404 ], [ %567, %564 ]
  %426 = phi i64 [ %344, %404 ], [ %565, %564 ]
  %427 = phi i64 [ %322, %404 ], [ %566, %564 ]
  %428 = shl i64 %426, 3
  %429 = add i64 %428, %334
  %430 = inttoptr i64 %429 to ptr
  %431 = load i64, ptr %430, align 8
  %432 = icmp eq i64 %431, -1
  br i1 %432, label %470, label %433
433:
  %434 = load i64, ptr %11, align 8
  %435 = add i64 %434, -1
  %436 = tail call i64 @llvm.smax.i64(i64 %435, i64 0)
  %437 = add nuw i64 %436, 1
  br label %438
438:
  %439 = phi i64 [ 1, %433 ], [ %442, %441 ]
  %440 = icmp eq i64 %439, %437
  br i1 %440, label %590, label %441
441:
  %442 = add nuw i64 %439, 1
  %443 = load i64, ptr %12, align 8
  %444 = load i64, ptr %13, align 8
  %445 = add nsw i64 %444, 17
  %446 = mul i64 %445, %431
  %447 = add i64 %446, %439
  %448 = shl i64 %447, 3
  %449 = add i64 %443, 8
  %450 = add i64 %449, %448
  %451 = inttoptr i64 %450 to ptr
  %452 = load i64, ptr %451, align 8
  %453 = icmp eq i64 %452, 0
  br i1 %453, label %438, label %590
454:
  %455 = add nsw i64 %427, -1
  %456 = sub i64 %455, %426
  %457 = icmp slt i64 %456, 1
  br i1 %457, label %611, label %458
458:
  %459 = phi i64 [ %461, %458 ], [ %456, %454 ]
  %460 = phi i64 [ %462, %458 ], [ %426, %454 ]
  %461 = add nsw i64 %459, -1
  %462 = add i64 %460, 1
  %463 = shl i64 %460, 3
  %464 = add i64 %405, %463
  %465 = inttoptr i64 %464 to ptr
  %466 = load i64, ptr %465, align 8
  %467 = add i64 %463, %334
  %468 = inttoptr i64 %467 to ptr
  store i64 %466, ptr %468, align 8
  %469 = icmp samesign ugt i64 %459, 1
  br i1 %469, label %458, label %611
470:
  %471 = add nsw i64 %426, 1
  br label %564
472:
  %473 = add nsw i64 %322, -1
  %474 = sub i64 %473, %344
  %475 = icmp slt i64 %474, 1
  br i1 %475, label %613, label %476
476:
  %477 = add i64 %334, 8
  br label %478
478:
  %479 = phi i64 [ %474, %476 ], [ %481, %478 ]
  %480 = phi i64 [ %344, %476 ], [ %482, %478 ]
  %481 = add nsw i64 %479, -1
  %482 = add nuw i64 %480, 1
  %483 = shl i64 %480, 3
  %484 = add i64 %477, %483
  %485 = inttoptr i64 %484 to ptr
  %486 = load i64, ptr %485, align 8
  %487 = add i64 %483, %334
  %488 = inttoptr i64 %487 to ptr
  store i64 %486, ptr %488, align 8
  %489 = icmp samesign ugt i64 %479, 1
  br i1 %489, label %478, label %613
490:
  %491 = sub i64 %344, %473
  %492 = icmp slt i64 %491, 0
  br i1 %492, label %493, label %496
493:
  %494 = sub nsw i64 0, %491
  %495 = add i64 %334, -8
  br label %497
496:
  store i64 -1, ptr %347, align 8
  br label %700
497:
  %498 = phi i64 [ %494, %493 ], [ %500, %497 ]
  %499 = phi i64 [ %473, %493 ], [ %501, %497 ]
  %500 = add nsw i64 %498, -1
  %501 = add i64 %499, -1
  %502 = shl i64 %499, 3
  %503 = add i64 %495, %502
  %504 = inttoptr i64 %503 to ptr
  %505 = load i64, ptr %504, align 8
  %506 = add i64 %502, %334
  %507 = inttoptr i64 %506 to ptr
  store i64 %505, ptr %507, align 8
  %508 = icmp samesign ugt i64 %498, 1
  br i1 %508, label %497, label %496
509:
  %510 = load i64, ptr %10, align 8
  %511 = add nsw i64 %510, -7046029254386353131
  store i64 %511, ptr %10, align 8
  %512 = add i64 %510, 4354685564936845354
  %513 = lshr i64 %512, 32
  %514 = xor i64 %513, %512
  %515 = mul i64 %514, -2960836687051489901
  %516 = lshr i64 %515, 32
  %517 = xor i64 %516, %515
  %518 = mul i64 %517, -2960836687051489901
  %519 = lshr i64 %518, 32
  %520 = mul i64 %519, %322
  %521 = lshr i64 %520, 32
  %522 = icmp eq i64 %356, 5
  %523 = sub i64 %521, %473
  %524 = sub nsw i64 0, %523
  %525 = icmp slt i64 %523, 0
  br i1 %522, label %526, label %545
526:
  br i1 %525, label %527, label %529
527:
  %528 = add i64 %334, -8
  br label %533
529:
  %530 = shl nuw nsw i64 %521, 3
  %531 = add i64 %530, %334
  %532 = inttoptr i64 %531 to ptr
  store i64 -1, ptr %532, align 8
  br label %700
533:
  %534 = phi i64 [ %524, %527 ], [ %536, %533 ]
  %535 = phi i64 [ %473, %527 ], [ %537, %533 ]
  %536 = add nsw i64 %534, -1
  %537 = add i64 %535, -1
  %538 = shl i64 %535, 3
  %539 = add i64 %528, %538
  %540 = inttoptr i64 %539 to ptr
  %541 = load i64, ptr %540, align 8
  %542 = add i64 %538, %334
  %543 = inttoptr i64 %542 to ptr
  store i64 %541, ptr %543, align 8
  %544 = icmp sgt i64 %534, 1
  br i1 %544, label %533, label %529
545:
  br i1 %525, label %546, label %548
546:
  %547 = add i64 %334, -8
  br label %552
548:
  %549 = shl nuw nsw i64 %521, 3
  %550 = add i64 %549, %334
  %551 = inttoptr i64 %550 to ptr
  store i64 %348, ptr %551, align 8
  br label %700
552:
  %553 = phi i64 [ %524, %546 ], [ %555, %552 ]
  %554 = phi i64 [ %473, %546 ], [ %556, %552 ]
  %555 = add nsw i64 %553, -1
  %556 = add i64 %554, -1
  %557 = shl i64 %554, 3
  %558 = add i64 %547, %557
  %559 = inttoptr i64 %558 to ptr
  %560 = load i64, ptr %559, align 8
  %561 = add i64 %557, %334
  %562 = inttoptr i64 %561 to ptr
  store i64 %560, ptr %562, align 8
  %563 = icmp sgt i64 %553, 1
  br i1 %563, label %552, label %548
564:
  %565 = phi i64 [ %426, %611 ], [ %471, %470 ]
  %566 = phi i64 [ %455, %611 ], [ %427, %470 ]
  %567 = phi i64 [ %612, %611 ], [ %425, %470 ]
  %568 = icmp ne i64 %567, 0
  %569 = icmp slt i64 %565, %566
  %570 = select i1 %568, i1 %569, i1 false
  br i1 %570, label %424, label %700
571:
  %572 = add i64 %323, -5382687378899015554
  store i64 %572, ptr %10, align 8
  %573 = sub nsw i64 %322, %397
  %574 = sub i64 %573, %344
  %575 = icmp slt i64 %574, 1
  br i1 %575, label %700, label %576
576:
  %577 = phi i64 [ %579, %576 ], [ %574, %571 ]
  %578 = phi i64 [ %580, %576 ], [ %344, %571 ]
  %579 = add nsw i64 %577, -1
  %580 = add nuw i64 %578, 1
  %581 = add nsw i64 %578, %397
  %582 = shl i64 %581, 3
  %583 = add i64 %582, %334
  %584 = inttoptr i64 %583 to ptr
  %585 = load i64, ptr %584, align 8
  %586 = shl i64 %578, 3
  %587 = add i64 %586, %334
  %588 = inttoptr i64 %587 to ptr
  store i64 %585, ptr %588, align 8
  %589 = icmp samesign ugt i64 %577, 1
  br i1 %589, label %576, label %700
590:
  %591 = phi i64 [ %439, %441 ], [ 0, %438 ]
  br label %592
592:
  %593 = phi i64 [ 1, %590 ], [ %596, %595 ]
  %594 = icmp eq i64 %593, %437
  br i1 %594, label %608, label %595
595:
  %596 = add nuw i64 %593, 1
  %597 = load i64, ptr %12, align 8
  %598 = load i64, ptr %13, align 8
  %599 = add nsw i64 %598, 17
  %600 = mul i64 %599, %348
  %601 = add i64 %600, %593
  %602 = shl i64 %601, 3
  %603 = add i64 %597, 8
  %604 = add i64 %603, %602
  %605 = inttoptr i64 %604 to ptr
  %606 = load i64, ptr %605, align 8
  %607 = icmp eq i64 %606, 0
  br i1 %607, label %592, label %608
608:
  %609 = phi i64 [ %593, %595 ], [ 0, %592 ]
  %610 = icmp eq i64 %591, %609
  br i1 %610, label %454, label %470
611:
  %612 = add nsw i64 %425, -1
  br label %564
613:
  %614 = icmp eq i64 %356, 4
  br i1 %614, label %490, label %509
615:
  %616 = phi i64 [ 0, %695 ], [ 0, %700 ], [ %322, %321 ]
  %617 = tail call i64 @llvm.smax.i64(i64 %616, i64 0)
  br label %618
618:
  %619 = phi i64 [ 0, %615 ], [ %628, %623 ]
  %620 = icmp eq i64 %619, %617
  br i1 %620, label %621, label %623
621:
  %622 = shl nsw i64 %617, 3
  br label %631
623:
  %624 = load i64, ptr %9, align 8
  %625 = shl i64 %619, 3
  %626 = add i64 %624, %625
  %627 = inttoptr i64 %626 to ptr
  %628 = load i64, ptr %627, align 8
  %629 = add nuw i64 %619, 1
  %630 = icmp eq i64 %628, %629
  br i1 %630, label %618, label %631
631:
  %632 = phi i64 [ %622, %621 ], [ %625, %623 ]
  %633 = phi i64 [ %617, %621 ], [ %619, %623 ]
  %634 = load i64, ptr %12, align 8
  %635 = load i64, ptr %13, align 8
  %636 = add nsw i64 %635, 17
  %637 = mul nsw i64 %636, %632
  %638 = add i64 %634, 136
  %639 = add i64 %638, %637
  %640 = load i64, ptr %14, align 8
  %641 = icmp sgt i64 %640, 1
  br i1 %641, label %642, label %668
642:
  %643 = load i64, ptr %10, align 8
  %644 = add nsw i64 %643, -7046029254386353131
  store i64 %644, ptr %10, align 8
  %645 = add i64 %643, 4354685564936845354
  %646 = lshr i64 %645, 32
  %647 = xor i64 %646, %645
  %648 = mul i64 %647, -2960836687051489901
  %649 = lshr i64 %648, 32
  %650 = xor i64 %649, %648
  %651 = mul i64 %650, -2960836687051489901
  %652 = icmp ult i64 %651, 2305843009213693952
  br i1 %652, label %653, label %668
653:
  %654 = load i64, ptr %15, align 8
  %655 = shl nsw i64 %635, 3
  store i64 %645, ptr %10, align 8
  %656 = add i64 %643, -2691343689449507777
  %657 = lshr i64 %656, 32
  %658 = xor i64 %657, %656
  %659 = mul i64 %658, -2960836687051489901
  %660 = lshr i64 %659, 32
  %661 = xor i64 %660, %659
  %662 = mul i64 %661, -2960836687051489901
  %663 = lshr i64 %662, 32
  %664 = mul i64 %663, %640
  %665 = lshr i64 %664, 32
  %666 = mul nsw i64 %655, %665
  %667 = add nsw i64 %654, %666
  br label %668
668:
  %669 = phi i64 [ 0, %653 ], [ %633, %642 ], [ %633, %631 ]
  %670 = phi i64 [ %667, %653 ], [ %639, %642 ], [ %639, %631 ]
  %671 = load i64, ptr %16, align 8
  %672 = shl i64 %669, 3
  %673 = mul nsw i64 %672, %636
  %674 = add i64 %673, 136
  %675 = add i64 %674, %671
  %676 = icmp slt i64 %635, 4
  br i1 %676, label %714, label %703
677:
  %678 = load i64, ptr %16, align 8
  %679 = load i64, ptr %13, align 8
  %680 = add nsw i64 %679, 17
  %681 = mul nsw i64 %680, %672
  %682 = add i64 %681, 136
  %683 = add i64 %682, %678
  %684 = load i64, ptr %12, align 8
  %685 = add i64 %682, %684
  %686 = icmp slt i64 %679, 4
  br i1 %686, label %1180, label %1169
687:
  %688 = phi i64 [ %689, %687 ], [ 0, %34 ]
  %689 = add nuw nsw i64 %688, 1
  %690 = load i64, ptr %9, align 8
  %691 = shl i64 %688, 3
  %692 = add i64 %690, %691
  %693 = inttoptr i64 %692 to ptr
  store i64 %689, ptr %693, align 8
  %694 = icmp eq i64 %32, %689
  br i1 %694, label %37, label %687
695:
  %696 = phi i64 [ %279, %282 ], [ %67, %66 ], [ %32, %107 ], [ %67, %72 ], [ %279, %277 ], [ %272, %270 ]
  %697 = icmp eq i64 %696, 0
  br i1 %697, label %615, label %698
698:
  %699 = phi i64 [ %32, %235 ], [ %32, %202 ], [ %32, %254 ], [ %696, %695 ]
  br label %321
700:
  %701 = phi i64 [ %322, %548 ], [ %361, %360 ], [ %322, %496 ], [ %322, %529 ], [ %573, %571 ], [ %361, %366 ], [ %573, %576 ], [ %322, %401 ], [ %566, %564 ]
  %702 = icmp eq i64 %701, 0
  br i1 %702, label %615, label %321
703:
  %704 = phi i64 [ %712, %703 ], [ 4, %668 ]
  %705 = phi i64 [ %704, %703 ], [ 0, %668 ]
  %706 = shl nsw i64 %705, 3
  %707 = add nsw i64 %706, %670
  %708 = add nsw i64 %706, %675
  %709 = inttoptr i64 %707 to ptr
  %710 = load <4 x i64>, ptr %709, align 8
  %711 = inttoptr i64 %708 to ptr
  store <4 x i64> %710, ptr %711, align 8
  %712 = add nuw nsw i64 %704, 4
  %713 = icmp sgt i64 %712, %635
  br i1 %713, label %714, label %703
714:
  %715 = phi i64 [ 0, %668 ], [ %704, %703 ]
  %716 = and i64 %635, 2
  %717 = icmp eq i64 %716, 0
  br i1 %717, label %726, label %718
718:
  %719 = shl nsw i64 %715, 3
  %720 = add nsw i64 %719, %670
  %721 = add nsw i64 %719, %675
  %722 = inttoptr i64 %720 to ptr
  %723 = load <2 x i64>, ptr %722, align 8
  %724 = inttoptr i64 %721 to ptr
  store <2 x i64> %723, ptr %724, align 8
  %725 = or disjoint i64 %715, 2
  br label %726
726:
  %727 = phi i64 [ %725, %718 ], [ %715, %714 ]
  %728 = and i64 %635, 1
  %729 = icmp eq i64 %728, 0
  br i1 %729, label %737, label %730
730:
  %731 = shl i64 %727, 3
  %732 = add i64 %731, %670
  %733 = inttoptr i64 %732 to ptr
  %734 = load i64, ptr %733, align 8
  %735 = add i64 %731, %675
  %736 = inttoptr i64 %735 to ptr
  store i64 %734, ptr %736, align 8
  br label %737
737:
  %738 = load i64, ptr %10, align 8
  %739 = add nsw i64 %738, -7046029254386353131
  store i64 %739, ptr %10, align 8
  %740 = add i64 %738, 4354685564936845354
  %741 = lshr i64 %740, 32
  %742 = xor i64 %741, %740
  %743 = mul i64 %742, -2960836687051489901
  %744 = lshr i64 %743, 32
  %745 = xor i64 %744, %743
  %746 = mul i64 %745, -2960836687051489901
  %747 = lshr i64 %746, 61
  %748 = getelementptr inbounds nuw i64, ptr @0, i64 %747
  %749 = load i64, ptr %748, align 8
  store i64 %740, ptr %10, align 8
  %750 = add nsw i64 %738, -2691343689449507777
  %751 = lshr i64 %750, 32
  %752 = xor i64 %751, %750
  %753 = mul i64 %752, -2960836687051489901
  %754 = lshr i64 %753, 32
  %755 = xor i64 %754, %753
  %756 = mul i64 %755, -2960836687051489901
  %757 = lshr i64 %756, 61
  br label %758
758:
  %759 = phi i64 [ 0, %737 ], [ %769, %1163 ]
  %760 = phi i64 [ %669, %737 ], [ %1165, %1163 ]
  %761 = phi i64 [ %616, %737 ], [ %856, %1163 ]
  %762 = phi i64 [ %669, %737 ], [ %843, %1163 ]
  %763 = load i64, ptr %16, align 8
  %764 = shl nsw i64 %762, 3
  %765 = load i64, ptr %13, align 8
  %766 = add nsw i64 %765, 17
  %767 = mul nsw i64 %764, %766
  %768 = add i64 %763, 136
  %769 = add i64 %768, %767
  %770 = load i64, ptr %17, align 8
  %771 = inttoptr i64 %770 to ptr
  %772 = tail call i64 %771(i64 %18, i64 %1, i64 %769, i64 %759)
  %773 = load i64, ptr %19, align 8
  %774 = inttoptr i64 %773 to ptr
  %775 = load i64, ptr %774, align 8
  %776 = icmp eq i64 %775, 0
  %777 = select i1 %776, i64 %772, i64 1
  %778 = icmp eq i64 %777, 0
  br i1 %778, label %779, label %787
779:
  %780 = load i64, ptr %0, align 8
  %781 = inttoptr i64 %780 to ptr
  %782 = tail call i64 %781(i64 %18, i64 %1, i64 %769)
  %783 = load i64, ptr %19, align 8
  %784 = inttoptr i64 %783 to ptr
  %785 = load i64, ptr %784, align 8
  %786 = icmp eq i64 %785, 0
  br i1 %786, label %791, label %787
787:
  %788 = phi i64 [ %777, %758 ], [ 1, %779 ]
  %789 = load i64, ptr %5, align 8
  %790 = add nsw i64 %789, 1
  store i64 %790, ptr %5, align 8
  br label %1166
791:
  %792 = load i64, ptr %5, align 8
  %793 = add nsw i64 %792, 1
  store i64 %793, ptr %5, align 8
  %794 = icmp eq i64 %782, 0
  br i1 %794, label %795, label %1166
795:
  %796 = load i64, ptr %8, align 8
  %797 = icmp eq i64 %762, %796
  br i1 %797, label %1250, label %798
798:
  %799 = load i64, ptr %20, align 8
  %800 = load i64, ptr %11, align 8
  %801 = icmp slt i64 %800, 1
  br i1 %801, label %802, label %810
802:
  %803 = load i64, ptr %21, align 8
  %804 = shl nsw i64 -1, %803
  %805 = xor i64 %804, -1
  %806 = load i64, ptr %22, align 8
  %807 = inttoptr i64 %806 to ptr
  %808 = tail call i64 %807(i64 %18, i64 %1, i64 %769, i64 %805)
  %809 = icmp slt i64 %808, 1
  br i1 %809, label %842, label %817
810:
  %811 = phi i64 [ %812, %810 ], [ 0, %798 ]
  %812 = add nuw nsw i64 %811, 1
  %813 = shl i64 %811, 3
  %814 = add i64 %813, %799
  %815 = inttoptr i64 %814 to ptr
  store i64 0, ptr %815, align 8
  %816 = icmp eq i64 %800, %812
  br i1 %816, label %802, label %810
817:
  %818 = phi i64 [ %819, %817 ], [ 0, %802 ]
  %819 = add nuw nsw i64 %818, 1
  %820 = shl i64 %818, 4
  %821 = load i64, ptr %23, align 8
  %822 = add i64 %821, %820
  %823 = inttoptr i64 %822 to ptr
  %824 = load i64, ptr %823, align 8
  %825 = or disjoint i64 %820, 8
  %826 = add i64 %825, %821
  %827 = inttoptr i64 %826 to ptr
  %828 = load i64, ptr %827, align 8
  %829 = shl i64 %824, 3
  %830 = and i64 %829, 120
  %831 = add i64 %830, %799
  %832 = inttoptr i64 %831 to ptr
  %833 = load i64, ptr %832, align 8
  %834 = and i64 %828, 31
  %835 = shl nuw nsw i64 1, %834
  %836 = xor i64 %835, %833
  %837 = lshr i64 %828, 5
  %838 = and i64 %837, 31
  %839 = shl nuw i64 4294967296, %838
  %840 = xor i64 %836, %839
  store i64 %840, ptr %832, align 8
  %841 = icmp eq i64 %819, %808
  br i1 %841, label %842, label %817
842:
  %843 = add nuw nsw i64 %762, 1
  %844 = load i64, ptr %16, align 8
  %845 = shl nsw i64 %843, 3
  %846 = load i64, ptr %13, align 8
  %847 = add nsw i64 %846, 17
  %848 = mul nsw i64 %845, %847
  %849 = add nsw i64 %848, %844
  store ptr null, ptr %4, align 8
  %850 = load i64, ptr %24, align 8
  %851 = icmp slt i64 %850, 1
  br i1 %851, label %883, label %852
852:
  %853 = load i64, ptr %25, align 8
  br label %873
854:
  %855 = load i64, ptr %9, align 8
  %856 = add nsw i64 %761, -1
  %857 = sub i64 %856, %890
  %858 = icmp slt i64 %857, 1
  br i1 %858, label %1163, label %859
859:
  %860 = add i64 %855, 8
  br label %861
861:
  %862 = phi i64 [ %890, %859 ], [ %865, %861 ]
  %863 = phi i64 [ %857, %859 ], [ %864, %861 ]
  %864 = add nsw i64 %863, -1
  %865 = add i64 %862, 1
  %866 = shl i64 %862, 3
  %867 = add i64 %860, %866
  %868 = inttoptr i64 %867 to ptr
  %869 = load i64, ptr %868, align 8
  %870 = add i64 %866, %855
  %871 = inttoptr i64 %870 to ptr
  store i64 %869, ptr %871, align 8
  %872 = icmp samesign ugt i64 %863, 1
  br i1 %872, label %861, label %1163
873:
  %874 = phi i64 [ 0, %852 ], [ %881, %873 ]
  %875 = phi i64 [ 0, %852 ], [ %876, %873 ]
  %876 = add nuw nsw i64 %875, 1
  %877 = shl i64 %875, 3
  %878 = add i64 %877, %853
  %879 = inttoptr i64 %878 to ptr
  %880 = load i64, ptr %879, align 8
  %881 = add nsw i64 %880, %874
  %882 = icmp eq i64 %876, %850
  br i1 %882, label %926, label %873
883:
  %884 = phi i64 [ %881, %926 ], [ 0, %842 ]
  %885 = phi i64 [ %930, %926 ], [ 0, %842 ]
  %886 = inttoptr i64 %849 to ptr
  %887 = add nsw i64 %849, 8
  %888 = add nsw i64 %849, 136
  br label %889
889:
  %890 = phi i64 [ %895, %1158 ], [ %760, %883 ]
  %891 = phi i64 [ %894, %1158 ], [ %885, %883 ]
  %892 = icmp sgt i64 %891, 0
  br i1 %892, label %893, label %1250
893:
  %894 = add nsw i64 %891, -1
  %895 = add i64 %890, 1
  %896 = load i64, ptr %9, align 8
  %897 = shl i64 %890, 3
  %898 = add i64 %896, %897
  %899 = inttoptr i64 %898 to ptr
  %900 = load i64, ptr %899, align 8
  %901 = icmp eq i64 %900, -1
  br i1 %901, label %902, label %915
902:
  %903 = load i64, ptr %10, align 8
  %904 = add nsw i64 %903, -7046029254386353131
  store i64 %904, ptr %10, align 8
  %905 = add i64 %903, 4354685564936845354
  %906 = lshr i64 %905, 32
  %907 = xor i64 %906, %905
  %908 = mul i64 %907, -2960836687051489901
  %909 = lshr i64 %908, 32
  %910 = xor i64 %909, %908
  %911 = mul i64 %910, -2960836687051489901
  %912 = lshr i64 %911, 32
  %913 = mul i64 %912, %884
  %914 = lshr i64 %913, 32
  store ptr null, ptr %4, align 8
  call fastcc void @record_step_0(ptr %4, ptr nonnull %0, i64 %1, i64 %914, i64 %849)
  br label %1161
915:
  %916 = load i64, ptr %12, align 8
  %917 = shl nsw i64 %900, 3
  %918 = load i64, ptr %13, align 8
  %919 = add nsw i64 %918, 17
  %920 = mul nsw i64 %917, %919
  %921 = add nsw i64 %920, %916
  %922 = inttoptr i64 %921 to ptr
  %923 = load i64, ptr %922, align 8
  %924 = icmp slt i64 %923, 1
  %925 = load i64, ptr %25, align 8
  br i1 %924, label %1014, label %931
926:
  %927 = icmp eq i64 %881, 0
  %928 = sub i64 %761, %760
  %929 = tail call i64 @llvm.smax.i64(i64 %928, i64 0)
  %930 = select i1 %927, i64 0, i64 %929
  br label %883
931:
  %932 = phi i64 [ %939, %931 ], [ 0, %915 ]
  %933 = phi i64 [ %934, %931 ], [ 0, %915 ]
  %934 = add nuw nsw i64 %933, 1
  %935 = shl i64 %933, 3
  %936 = add i64 %935, %925
  %937 = inttoptr i64 %936 to ptr
  %938 = load i64, ptr %937, align 8
  %939 = add nsw i64 %938, %932
  %940 = icmp eq i64 %934, %923
  br i1 %940, label %1014, label %931
941:
  %942 = phi i64 [ %1015, %1014 ], [ %1026, %1011 ]
  %943 = phi i64 [ %1022, %1014 ], [ %1025, %1011 ]
  %944 = phi i64 [ %749, %1014 ], [ %1012, %1011 ]
  %945 = icmp sgt i64 %943, 0
  br i1 %945, label %1024, label %1158
946:
  %947 = load i64, ptr %10, align 8
  %948 = add nsw i64 %947, -7046029254386353131
  store i64 %948, ptr %10, align 8
  %949 = add i64 %947, 4354685564936845354
  %950 = lshr i64 %949, 32
  %951 = xor i64 %950, %949
  %952 = mul i64 %951, -2960836687051489901
  %953 = lshr i64 %952, 32
  %954 = xor i64 %953, %952
  %955 = mul i64 %954, -2960836687051489901
  %956 = lshr i64 %955, 32
  %957 = mul nuw nsw i64 %956, 3
  %958 = lshr i64 %957, 32
  %959 = add nsw i64 %958, %1105
  br label %960
960:
  %961 = phi i64 [ %959, %946 ], [ 0, %1122 ], [ 0, %1095 ], [ 0, %1079 ]
  %962 = icmp slt i64 %961, %944
  br i1 %962, label %963, label %1011
963:
  store i64 %923, ptr %886, align 8
  %964 = load i64, ptr %11, align 8
  %965 = icmp slt i64 %964, 4
  br i1 %965, label %977, label %966
966:
  %967 = phi i64 [ %975, %966 ], [ 4, %963 ]
  %968 = phi i64 [ %967, %966 ], [ 0, %963 ]
  %969 = shl nsw i64 %968, 3
  %970 = add nsw i64 %969, %1017
  %971 = add nsw i64 %969, %887
  %972 = inttoptr i64 %970 to ptr
  %973 = load <4 x i64>, ptr %972, align 8
  %974 = inttoptr i64 %971 to ptr
  store <4 x i64> %973, ptr %974, align 8
  %975 = add nuw nsw i64 %967, 4
  %976 = icmp sgt i64 %975, %964
  br i1 %976, label %977, label %966
977:
  %978 = phi i64 [ 0, %963 ], [ %967, %966 ]
  %979 = and i64 %964, 2
  %980 = icmp eq i64 %979, 0
  br i1 %980, label %989, label %981
981:
  %982 = shl nsw i64 %978, 3
  %983 = add nsw i64 %982, %1017
  %984 = add nsw i64 %982, %887
  %985 = inttoptr i64 %983 to ptr
  %986 = load <2 x i64>, ptr %985, align 8
  %987 = inttoptr i64 %984 to ptr
  store <2 x i64> %986, ptr %987, align 8
  %988 = or disjoint i64 %978, 2
  br label %989
989:
  %990 = phi i64 [ %988, %981 ], [ %978, %977 ]
  %991 = and i64 %964, 1
  %992 = icmp eq i64 %991, 0
  br i1 %992, label %1000, label %993
993:
  %994 = shl i64 %990, 3
  %995 = add i64 %994, %1017
  %996 = inttoptr i64 %995 to ptr
  %997 = load i64, ptr %996, align 8
  %998 = add i64 %994, %887
  %999 = inttoptr i64 %998 to ptr
  store i64 %997, ptr %999, align 8
  br label %1000
1000:
  %1001 = load i64, ptr %26, align 8
  %1002 = load i64, ptr %13, align 8
  %1003 = shl nsw i64 %1002, 3
  %1004 = load i64, ptr %27, align 8
  %1005 = add i64 %1004, %1027
  %1006 = inttoptr i64 %1005 to ptr
  %1007 = load i64, ptr %1006, align 8
  %1008 = mul nsw i64 %1003, %1007
  %1009 = add nsw i64 %1008, %1001
  %1010 = icmp slt i64 %1002, 4
  br i1 %1010, label %1135, label %1124
1011:
  %1012 = phi i64 [ %944, %960 ], [ %961, %1147 ], [ %961, %1151 ]
  %1013 = icmp eq i64 %961, 0
  br i1 %1013, label %1158, label %941
1014:
  %1015 = phi i64 [ 0, %915 ], [ %939, %931 ]
  %1016 = load i64, ptr %20, align 8
  %1017 = add nsw i64 %1016, 128
  %1018 = shl i64 %923, 3
  %1019 = add i64 %925, %1018
  %1020 = inttoptr i64 %1019 to ptr
  %1021 = load i64, ptr %1020, align 8
  %1022 = tail call i64 @llvm.smax.i64(i64 %1021, i64 0)
  %1023 = add nsw i64 %921, 8
  br label %941
1024:
  %1025 = add nsw i64 %943, -1
  %1026 = add i64 %942, 1
  %1027 = shl i64 %942, 3
  %1028 = load i64, ptr %26, align 8
  %1029 = load i64, ptr %13, align 8
  %1030 = shl nsw i64 %1029, 3
  %1031 = load i64, ptr %27, align 8
  %1032 = add i64 %1031, %1027
  %1033 = inttoptr i64 %1032 to ptr
  %1034 = load i64, ptr %1033, align 8
  %1035 = mul nsw i64 %1030, %1034
  %1036 = add nsw i64 %1035, %1028
  %1037 = load i64, ptr %11, align 8
  %1038 = icmp slt i64 %1037, 1
  br i1 %1038, label %1039, label %1047
1039:
  %1040 = load i64, ptr %21, align 8
  %1041 = shl nsw i64 -1, %1040
  %1042 = xor i64 %1041, -1
  %1043 = load i64, ptr %22, align 8
  %1044 = inttoptr i64 %1043 to ptr
  %1045 = tail call i64 %1044(i64 %18, i64 %1, i64 %1036, i64 %1042)
  %1046 = icmp slt i64 %1045, 1
  br i1 %1046, label %1079, label %1054
1047:
  %1048 = phi i64 [ %1049, %1047 ], [ 0, %1024 ]
  %1049 = add nuw nsw i64 %1048, 1
  %1050 = shl i64 %1048, 3
  %1051 = add i64 %1050, %1017
  %1052 = inttoptr i64 %1051 to ptr
  store i64 0, ptr %1052, align 8
  %1053 = icmp eq i64 %1037, %1049
  br i1 %1053, label %1039, label %1047
1054:
  %1055 = phi i64 [ %1056, %1054 ], [ 0, %1039 ]
  %1056 = add nuw nsw i64 %1055, 1
  %1057 = shl i64 %1055, 4
  %1058 = load i64, ptr %23, align 8
  %1059 = add i64 %1058, %1057
  %1060 = inttoptr i64 %1059 to ptr
  %1061 = load i64, ptr %1060, align 8
  %1062 = or disjoint i64 %1057, 8
  %1063 = add i64 %1062, %1058
  %1064 = inttoptr i64 %1063 to ptr
  %1065 = load i64, ptr %1064, align 8
  %1066 = shl i64 %1061, 3
  %1067 = and i64 %1066, 120
  %1068 = add i64 %1067, %1017
  %1069 = inttoptr i64 %1068 to ptr
  %1070 = load i64, ptr %1069, align 8
  %1071 = and i64 %1065, 31
  %1072 = shl nuw nsw i64 1, %1071
  %1073 = xor i64 %1072, %1070
  %1074 = lshr i64 %1065, 5
  %1075 = and i64 %1074, 31
  %1076 = shl nuw i64 4294967296, %1075
  %1077 = xor i64 %1073, %1076
  store i64 %1077, ptr %1069, align 8
  %1078 = icmp eq i64 %1056, %1045
  br i1 %1078, label %1079, label %1054
1079:
  %1080 = load i64, ptr %11, align 8
  %1081 = icmp slt i64 %1080, 1
  br i1 %1081, label %960, label %1082
1082:
  %1083 = phi i64 [ %1084, %1082 ], [ 0, %1079 ]
  %1084 = add nuw nsw i64 %1083, 1
  %1085 = shl i64 %1083, 3
  %1086 = add i64 %1085, %1017
  %1087 = inttoptr i64 %1086 to ptr
  %1088 = load i64, ptr %1087, align 8
  %1089 = load i64, ptr %20, align 8
  %1090 = add i64 %1089, %1085
  %1091 = inttoptr i64 %1090 to ptr
  %1092 = load i64, ptr %1091, align 8
  %1093 = xor i64 %1092, %1088
  store i64 %1093, ptr %1087, align 8
  %1094 = icmp eq i64 %1080, %1084
  br i1 %1094, label %1095, label %1082
1095:
  %1096 = load i64, ptr %11, align 8
  %1097 = icmp slt i64 %1096, 1
  br i1 %1097, label %960, label %1107
1098:
  %1099 = icmp eq i64 %1114, 0
  %1100 = icmp eq i64 %1117, 0
  %1101 = xor i1 %1099, %1100
  %1102 = add nsw i64 %1120, 1024
  %1103 = select i1 %1101, i64 %1102, i64 %1120
  br label %1104
1104:
  %1105 = phi i64 [ %1103, %1098 ], [ %1120, %1107 ]
  %1106 = icmp eq i64 %1096, %1110
  br i1 %1106, label %1122, label %1107
1107:
  %1108 = phi i64 [ %1105, %1104 ], [ 0, %1095 ]
  %1109 = phi i64 [ %1110, %1104 ], [ 0, %1095 ]
  %1110 = add nuw nsw i64 %1109, 1
  %1111 = shl i64 %1109, 3
  %1112 = add i64 %1111, %1017
  %1113 = inttoptr i64 %1112 to ptr
  %1114 = load i64, ptr %1113, align 8
  %1115 = add i64 %1023, %1111
  %1116 = inttoptr i64 %1115 to ptr
  %1117 = load i64, ptr %1116, align 8
  %1118 = xor i64 %1117, %1114
  %1119 = tail call i64 @llvm.ctpop.i64(i64 %1118)
  %1120 = add nsw i64 %1119, %1108
  %1121 = icmp eq i64 %1109, 0
  br i1 %1121, label %1104, label %1098
1122:
  %1123 = icmp eq i64 %1105, 0
  br i1 %1123, label %960, label %946
1124:
  %1125 = phi i64 [ %1133, %1124 ], [ 4, %1000 ]
  %1126 = phi i64 [ %1125, %1124 ], [ 0, %1000 ]
  %1127 = shl nsw i64 %1126, 3
  %1128 = add nsw i64 %1127, %1009
  %1129 = add nsw i64 %1127, %888
  %1130 = inttoptr i64 %1128 to ptr
  %1131 = load <4 x i64>, ptr %1130, align 8
  %1132 = inttoptr i64 %1129 to ptr
  store <4 x i64> %1131, ptr %1132, align 8
  %1133 = add nuw nsw i64 %1125, 4
  %1134 = icmp sgt i64 %1133, %1002
  br i1 %1134, label %1135, label %1124
1135:
  %1136 = phi i64 [ 0, %1000 ], [ %1125, %1124 ]
  %1137 = and i64 %1002, 2
  %1138 = icmp eq i64 %1137, 0
  br i1 %1138, label %1147, label %1139
1139:
  %1140 = shl nsw i64 %1136, 3
  %1141 = add nsw i64 %1140, %1009
  %1142 = add nsw i64 %1140, %888
  %1143 = inttoptr i64 %1141 to ptr
  %1144 = load <2 x i64>, ptr %1143, align 8
  %1145 = inttoptr i64 %1142 to ptr
  store <2 x i64> %1144, ptr %1145, align 8
  %1146 = or disjoint i64 %1136, 2
  br label %1147
1147:
  %1148 = phi i64 [ %1146, %1139 ], [ %1136, %1135 ]
  %1149 = and i64 %1002, 1
  %1150 = icmp eq i64 %1149, 0
  br i1 %1150, label %1011, label %1151
1151:
  %1152 = shl i64 %1148, 3
  %1153 = add i64 %1152, %1009
  %1154 = inttoptr i64 %1153 to ptr
  %1155 = load i64, ptr %1154, align 8
  %1156 = add i64 %1152, %888
  %1157 = inttoptr i64 %1156 to ptr
  store i64 %1155, ptr %1157, align 8
  br label %1011
1158:
  %1159 = phi i64 [ %1012, %1011 ], [ %944, %941 ]
  %1160 = icmp slt i64 %1159, %749
  br i1 %1160, label %1161, label %889
1161:
  %1162 = icmp slt i64 %890, 0
  br i1 %1162, label %1250, label %854
1163:
  %1164 = sub nsw i64 %890, %757
  %1165 = tail call i64 @llvm.smax.i64(i64 %1164, i64 %760)
  br label %758
1166:
  %1167 = phi i64 [ %788, %787 ], [ %782, %791 ]
  %1168 = icmp sgt i64 %1167, 4
  br i1 %1168, label %677, label %1250
1169:
  %1170 = phi i64 [ %1178, %1169 ], [ 4, %677 ]
  %1171 = phi i64 [ %1170, %1169 ], [ 0, %677 ]
  %1172 = shl nsw i64 %1171, 3
  %1173 = add nsw i64 %1172, %683
  %1174 = add nsw i64 %1172, %685
  %1175 = inttoptr i64 %1173 to ptr
  %1176 = load <4 x i64>, ptr %1175, align 8
  %1177 = inttoptr i64 %1174 to ptr
  store <4 x i64> %1176, ptr %1177, align 8
  %1178 = add nuw nsw i64 %1170, 4
  %1179 = icmp sgt i64 %1178, %679
  br i1 %1179, label %1180, label %1169
1180:
  %1181 = phi i64 [ 0, %677 ], [ %1170, %1169 ]
  %1182 = and i64 %679, 2
  %1183 = icmp eq i64 %1182, 0
  br i1 %1183, label %1192, label %1184
1184:
  %1185 = shl nsw i64 %1181, 3
  %1186 = add nsw i64 %1185, %683
  %1187 = add nsw i64 %1185, %685
  %1188 = inttoptr i64 %1186 to ptr
  %1189 = load <2 x i64>, ptr %1188, align 8
  %1190 = inttoptr i64 %1187 to ptr
  store <2 x i64> %1189, ptr %1190, align 8
  %1191 = or disjoint i64 %1181, 2
  br label %1192
1192:
  %1193 = phi i64 [ %1191, %1184 ], [ %1181, %1180 ]
  %1194 = and i64 %679, 1
  %1195 = icmp eq i64 %1194, 0
  br i1 %1195, label %1203, label %1196
1196:
  %1197 = shl i64 %1193, 3
  %1198 = add i64 %1197, %683
  %1199 = inttoptr i64 %1198 to ptr
  %1200 = load i64, ptr %1199, align 8
  %1201 = add i64 %1197, %685
  %1202 = inttoptr i64 %1201 to ptr
  store i64 %1200, ptr %1202, align 8
  br label %1203
1203:
  %1204 = sub nsw i64 %762, %669
  %1205 = load i64, ptr %13, align 8
  %1206 = add nsw i64 %1205, 17
  %1207 = mul nsw i64 %1206, %1204
  %1208 = load i64, ptr %16, align 8
  %1209 = add i64 %672, 8
  %1210 = mul nsw i64 %1206, %1209
  %1211 = add nsw i64 %1210, %1208
  %1212 = load i64, ptr %12, align 8
  %1213 = add nsw i64 %1212, %1210
  %1214 = icmp slt i64 %1207, 4
  br i1 %1214, label %1226, label %1215
1215:
  %1216 = phi i64 [ %1224, %1215 ], [ 4, %1203 ]
  %1217 = phi i64 [ %1216, %1215 ], [ 0, %1203 ]
  %1218 = shl nsw i64 %1217, 3
  %1219 = add nsw i64 %1218, %1211
  %1220 = add nsw i64 %1218, %1213
  %1221 = inttoptr i64 %1219 to ptr
  %1222 = load <4 x i64>, ptr %1221, align 8
  %1223 = inttoptr i64 %1220 to ptr
  store <4 x i64> %1222, ptr %1223, align 8
  %1224 = add nuw nsw i64 %1216, 4
  %1225 = icmp sgt i64 %1224, %1207
  br i1 %1225, label %1226, label %1215
1226:
  %1227 = phi i64 [ 0, %1203 ], [ %1216, %1215 ]
  %1228 = and i64 %1207, 2
  %1229 = icmp eq i64 %1228, 0
  br i1 %1229, label %1238, label %1230
1230:
  %1231 = shl nsw i64 %1227, 3
  %1232 = add nsw i64 %1231, %1211
  %1233 = add nsw i64 %1231, %1213
  %1234 = inttoptr i64 %1232 to ptr
  %1235 = load <2 x i64>, ptr %1234, align 8
  %1236 = inttoptr i64 %1233 to ptr
  store <2 x i64> %1235, ptr %1236, align 8
  %1237 = or disjoint i64 %1227, 2
  br label %1238
1238:
  %1239 = phi i64 [ %1237, %1230 ], [ %1227, %1226 ]
  %1240 = and i64 %1207, 1
  %1241 = icmp eq i64 %1240, 0
  br i1 %1241, label %1249, label %1242
1242:
  %1243 = shl i64 %1239, 3
  %1244 = add i64 %1243, %1211
  %1245 = inttoptr i64 %1244 to ptr
  %1246 = load i64, ptr %1245, align 8
  %1247 = add i64 %1243, %1213
  %1248 = inttoptr i64 %1247 to ptr
  store i64 %1246, ptr %1248, align 8
  br label %1249
1249:
  store i64 %762, ptr %8, align 8
  br label %1250
1250:
  %1251 = phi i64 [ %1167, %1166 ], [ %1167, %1249 ], [ 0, %889 ], [ 0, %1161 ], [ 0, %795 ]
  %1252 = add i64 %1251, -1
  %1253 = icmp ult i64 %1252, 2
  br i1 %1253, label %1254, label %28
1254:
  %1255 = phi i64 [ %1251, %1250 ], [ 0, %31 ], [ 0, %28 ]
  ret i64 %1255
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
