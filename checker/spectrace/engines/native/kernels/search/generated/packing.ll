; made from 8c42bbf57fc9587245620dc68a66a50982984de4bd8eff82102832390d737e47
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define noundef i64 @pack(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4, ptr %5, i64 %6, i64 %7, ptr %8, i64 %9) nounwind {
  %11 = sub i64 %3, %2
  %12 = icmp slt i64 %11, 1
  br i1 %12, label %218, label %13
13:
  %14 = add nsw i64 %6, 2
  %15 = icmp slt i64 %6, 1
  %16 = icmp slt i64 %9, 1
  %17 = add nsw i64 %9, -1
  %18 = icmp slt i64 %7, 1
  %19 = add i64 %4, -8
  %20 = add i64 %4, 16
  %21 = inttoptr i64 %4 to ptr
  %22 = add i64 %4, 8
  %23 = inttoptr i64 %22 to ptr
  %24 = add i64 %0, 8
  %25 = inttoptr i64 %24 to ptr
  %26 = add i64 %0, 16
  %27 = shl nuw i64 %9, 1
  br label %100
28:
  %29 = icmp sgt i64 %102, 1
  br i1 %29, label %100, label %218
30:
  %31 = phi i64 [ %32, %30 ], [ 0, %185 ]
  %32 = add nuw nsw i64 %31, 1
  %33 = shl nuw i64 2, %31
  %34 = icmp slt i64 %33, %155
  br i1 %34, label %30, label %35
35:
  %36 = phi i64 [ 0, %115 ], [ %155, %185 ], [ %155, %30 ]
  %37 = phi i64 [ 0, %115 ], [ 0, %185 ], [ %32, %30 ]
  %38 = shl i64 %109, 32
  %39 = shl i64 %108, 4
  %40 = or i64 %38, %39
  %41 = or i64 %40, %37
  %42 = shl i64 %110, 3
  %43 = add i64 %42, %20
  %44 = inttoptr i64 %43 to ptr
  store i64 %41, ptr %44, align 8
  %45 = add nsw i64 %36, %109
  %46 = add nsw i64 %37, %108
  %47 = icmp eq i64 %6, %111
  br i1 %47, label %48, label %107
48:
  %49 = add nsw i64 %46, 7
  %50 = ashr i64 %49, 3
  br label %51
51:
  %52 = phi i64 [ %14, %100 ], [ %45, %48 ]
  %53 = phi i64 [ 0, %100 ], [ %50, %48 ]
  store i64 %53, ptr %21, align 8
  %54 = shl nsw i64 %52, 3
  store i64 %54, ptr %23, align 8
  %55 = mul nsw i64 %53, %7
  %56 = add nsw i64 %55, 15
  %57 = and i64 %56, -8
  %58 = add nsw i64 %57, %54
  %59 = atomicrmw add ptr %25, i64 %58 acq_rel, align 8
  %60 = shl i64 %101, 3
  %61 = add i64 %26, %60
  %62 = inttoptr i64 %61 to ptr
  store i64 %59, ptr %62, align 8
  %63 = icmp sgt i64 %52, 3
  br i1 %63, label %64, label %75
64:
  %65 = phi i64 [ %72, %64 ], [ 0, %51 ]
  %66 = shl nsw i64 %65, 3
  %67 = add nsw i64 %66, %4
  %68 = add nsw i64 %66, %59
  %69 = inttoptr i64 %67 to ptr
  %70 = load <4 x i64>, ptr %69, align 8
  %71 = inttoptr i64 %68 to ptr
  store <4 x i64> %70, ptr %71, align 8
  %72 = add nuw nsw i64 %65, 4
  %73 = add nuw nsw i64 %65, 8
  %74 = icmp sgt i64 %73, %52
  br i1 %74, label %75, label %64
75:
  %76 = phi i64 [ 0, %51 ], [ %72, %64 ]
  %77 = and i64 %52, 2
  %78 = icmp eq i64 %77, 0
  br i1 %78, label %87, label %79
79:
  %80 = shl nsw i64 %76, 3
  %81 = add nsw i64 %80, %4
  %82 = add nsw i64 %80, %59
  %83 = inttoptr i64 %81 to ptr
  %84 = load <2 x i64>, ptr %83, align 8
  %85 = inttoptr i64 %82 to ptr
  store <2 x i64> %84, ptr %85, align 8
  %86 = add nsw i64 %76, 2
  br label %87
87:
  %88 = phi i64 [ %86, %79 ], [ %76, %75 ]
  %89 = and i64 %52, 1
  %90 = icmp eq i64 %89, 0
  br i1 %90, label %187, label %91
91:
  %92 = shl i64 %88, 3
  %93 = add i64 %92, %4
  %94 = inttoptr i64 %93 to ptr
  %95 = load i64, ptr %94, align 8
  %96 = add i64 %92, %59
  %97 = inttoptr i64 %96 to ptr
  store i64 %95, ptr %97, align 8
  br label %187
98:
  %99 = icmp eq i64 %6, %192
  br i1 %99, label %28, label %190
100:
  %101 = phi i64 [ %2, %13 ], [ %104, %28 ]
  %102 = phi i64 [ %11, %13 ], [ %103, %28 ]
  %103 = add nsw i64 %102, -1
  %104 = add i64 %101, 1
  br i1 %15, label %51, label %105
105:
  %106 = mul i64 %101, %7
  br label %107
107:
  %108 = phi i64 [ 0, %105 ], [ %46, %35 ]
  %109 = phi i64 [ %14, %105 ], [ %45, %35 ]
  %110 = phi i64 [ 0, %105 ], [ %111, %35 ]
  %111 = add nuw nsw i64 %110, 1
  %112 = mul i64 %110, %7
  %113 = getelementptr i16, ptr %5, i64 %112
  br i1 %16, label %115, label %114
114:
  tail call void @llvm.memset.p0.i64(ptr align 2 %8, i8 0, i64 %27, i1 false)
  br label %115
115:
  br i1 %18, label %35, label %159
116:
  %117 = zext i16 %183 to i64
  %118 = add i64 %109, %117
  %119 = shl i64 %118, 3
  %120 = add i64 %119, %19
  %121 = inttoptr i64 %120 to ptr
  %122 = load i64, ptr %121, align 8
  %123 = icmp eq i64 %122, %169
  br i1 %123, label %153, label %124
124:
  %125 = phi i64 [ %127, %134 ], [ %178, %116 ]
  %126 = add nsw i64 %125, 1
  %127 = and i64 %126, %17
  %128 = icmp slt i64 %127, 0
  %129 = select i1 %128, i64 %9, i64 0
  %130 = getelementptr i16, ptr %8, i64 %127
  %131 = getelementptr i16, ptr %130, i64 %129
  %132 = load i16, ptr %131, align 2
  %133 = icmp eq i16 %132, 0
  br i1 %133, label %142, label %134
134:
  %135 = zext i16 %132 to i64
  %136 = add i64 %109, %135
  %137 = shl i64 %136, 3
  %138 = add i64 %137, %19
  %139 = inttoptr i64 %138 to ptr
  %140 = load i64, ptr %139, align 8
  %141 = icmp eq i64 %140, %169
  br i1 %141, label %153, label %124
142:
  %143 = phi i64 [ %180, %159 ], [ %129, %124 ]
  %144 = phi i64 [ %178, %159 ], [ %127, %124 ]
  %145 = getelementptr i16, ptr %8, i64 %144
  %146 = getelementptr i16, ptr %145, i64 %143
  %147 = add i64 %160, %109
  %148 = shl i64 %147, 3
  %149 = add i64 %148, %4
  %150 = inttoptr i64 %149 to ptr
  store i64 %169, ptr %150, align 8
  %151 = add nsw i64 %160, 1
  %152 = trunc i64 %151 to i16
  store i16 %152, ptr %146, align 2
  br label %153
153:
  %154 = phi i16 [ %152, %142 ], [ %183, %116 ], [ %132, %134 ]
  %155 = phi i64 [ %151, %142 ], [ %160, %116 ], [ %160, %134 ]
  %156 = add i16 %154, -1
  %157 = getelementptr i16, ptr %113, i64 %161
  store i16 %156, ptr %157, align 2
  %158 = icmp eq i64 %162, %7
  br i1 %158, label %185, label %159
159:
  %160 = phi i64 [ %155, %153 ], [ 0, %115 ]
  %161 = phi i64 [ %162, %153 ], [ 0, %115 ]
  %162 = add nuw nsw i64 %161, 1
  %163 = add i64 %161, %106
  %164 = mul i64 %163, %6
  %165 = add i64 %164, %110
  %166 = shl i64 %165, 3
  %167 = add i64 %166, %1
  %168 = inttoptr i64 %167 to ptr
  %169 = load i64, ptr %168, align 8
  %170 = lshr i64 %169, 32
  %171 = xor i64 %170, %169
  %172 = mul i64 %171, -2960836687051489901
  %173 = lshr i64 %172, 32
  %174 = xor i64 %173, %172
  %175 = mul i64 %174, -2960836687051489901
  %176 = lshr i64 %175, 32
  %177 = xor i64 %176, %175
  %178 = and i64 %177, %17
  %179 = icmp slt i64 %178, 0
  %180 = select i1 %179, i64 %9, i64 0
  %181 = getelementptr i16, ptr %8, i64 %178
  %182 = getelementptr i16, ptr %181, i64 %180
  %183 = load i16, ptr %182, align 2
  %184 = icmp eq i16 %183, 0
  br i1 %184, label %142, label %116
185:
  %186 = icmp sgt i64 %155, 1
  br i1 %186, label %30, label %35
187:
  br i1 %15, label %28, label %188
188:
  %189 = add nsw i64 %59, %54
  br label %190
190:
  %191 = phi i64 [ 0, %188 ], [ %192, %98 ]
  %192 = add nuw nsw i64 %191, 1
  br i1 %18, label %98, label %193
193:
  %194 = shl i64 %191, 3
  %195 = add i64 %194, %20
  %196 = inttoptr i64 %195 to ptr
  %197 = load i64, ptr %196, align 8
  %198 = lshr i64 %197, 4
  %199 = lshr i64 %197, 7
  %200 = and i64 %199, 33554431
  %201 = add i64 %189, %200
  %202 = mul i64 %191, %7
  %203 = getelementptr i16, ptr %5, i64 %202
  %204 = and i64 %198, 7
  br label %205
205:
  %206 = phi i64 [ 0, %193 ], [ %207, %205 ]
  %207 = add nuw nsw i64 %206, 1
  %208 = mul nsw i64 %206, %53
  %209 = add i64 %201, %208
  %210 = getelementptr i16, ptr %203, i64 %206
  %211 = load i16, ptr %210, align 2
  %212 = zext i16 %211 to i64
  %213 = shl nuw nsw i64 %212, %204
  %214 = inttoptr i64 %209 to ptr
  %215 = load i64, ptr %214, align 1
  %216 = or i64 %213, %215
  store i64 %216, ptr %214, align 1
  %217 = icmp eq i64 %7, %207
  br i1 %217, label %98, label %205
218:
  ret i64 0
}
define noundef i64 @unpack(i64 %0, i64 %1, i64 %2, ptr writeonly %3, i64 %4, i64 %5) nounwind {
  %7 = icmp slt i64 %4, 1
  br i1 %7, label %67, label %8
8:
  %9 = inttoptr i64 %0 to ptr
  %10 = add i64 %0, 16
  %11 = icmp slt i64 %5, 1
  br label %14
12:
  %13 = icmp eq i64 %16, %4
  br i1 %13, label %67, label %14
14:
  %15 = phi i64 [ 0, %8 ], [ %16, %12 ]
  %16 = add nuw nsw i64 %15, 1
  %17 = mul nsw i64 %15, %2
  %18 = add nsw i64 %17, %1
  %19 = load i64, ptr %9, align 8
  %20 = ashr i64 %18, %19
  %21 = shl i64 %20, 3
  %22 = add i64 %10, %21
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = add i64 %24, 8
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = add nsw i64 %27, %24
  %29 = shl nsw i64 -1, %19
  %30 = xor i64 %29, -1
  %31 = and i64 %18, %30
  %32 = inttoptr i64 %24 to ptr
  %33 = load i64, ptr %32, align 8
  %34 = mul nsw i64 %33, %31
  %35 = add nsw i64 %28, %34
  br i1 %11, label %12, label %36
36:
  %37 = add i64 %24, 16
  %38 = mul i64 %15, %5
  %39 = getelementptr i64, ptr %3, i64 %38
  br label %40
40:
  %41 = phi i64 [ 0, %36 ], [ %42, %40 ]
  %42 = add nuw nsw i64 %41, 1
  %43 = shl i64 %41, 3
  %44 = add i64 %37, %43
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = ashr i64 %46, 32
  %48 = lshr i64 %46, 7
  %49 = and i64 %48, 33554431
  %50 = add nsw i64 %35, %49
  %51 = inttoptr i64 %50 to ptr
  %52 = load i64, ptr %51, align 1
  %53 = lshr i64 %46, 4
  %54 = and i64 %53, 7
  %55 = ashr i64 %52, %54
  %56 = and i64 %46, 15
  %57 = shl nsw i64 -1, %56
  %58 = xor i64 %57, -1
  %59 = and i64 %55, %58
  %60 = add nsw i64 %59, %47
  %61 = shl nsw i64 %60, 3
  %62 = add i64 %61, %24
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = getelementptr i64, ptr %39, i64 %41
  store i64 %64, ptr %65, align 8
  %66 = icmp eq i64 %5, %42
  br i1 %66, label %12, label %40
67:
  ret i64 0
}
declare void @llvm.memset.p0.i64(ptr writeonly, i8, i64, i1 immarg)
