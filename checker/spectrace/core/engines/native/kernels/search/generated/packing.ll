; made from 6109e268e8e924fad16d0c7f1d7216105b194ea07921e229df27df995c3887b1
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define noundef i64 @pack(i64 %0, i64 %1, i64 %2, i64 %3, ptr %4, i64 %5, ptr %6, i64 %7, i64 %8, ptr %9, i64 %10) nounwind {
  %12 = ptrtoint ptr %4 to i64
  %13 = sub i64 %3, %2
  %14 = icmp slt i64 %13, 1
  br i1 %14, label %219, label %15
15:
  %16 = add nsw i64 %7, 2
  %17 = icmp slt i64 %7, 1
  %18 = icmp slt i64 %10, 1
  %19 = add nsw i64 %10, -1
  %20 = icmp slt i64 %8, 1
  %21 = add i64 %12, -8
  %22 = add i64 %12, 16
  %23 = add i64 %12, 8
  %24 = inttoptr i64 %23 to ptr
  %25 = add i64 %0, 8
  %26 = inttoptr i64 %25 to ptr
  %27 = add i64 %0, 16
  %28 = shl nuw i64 %10, 1
  br label %101
29:
  %30 = icmp sgt i64 %103, 1
  br i1 %30, label %101, label %219
31:
  %32 = phi i64 [ %33, %31 ], [ 0, %186 ]
  %33 = add nuw nsw i64 %32, 1
  %34 = shl nuw i64 2, %32
  %35 = icmp slt i64 %34, %156
  br i1 %35, label %31, label %36
36:
  %37 = phi i64 [ 0, %116 ], [ %156, %186 ], [ %156, %31 ]
  %38 = phi i64 [ 0, %116 ], [ 0, %186 ], [ %33, %31 ]
  %39 = shl i64 %110, 32
  %40 = shl i64 %109, 4
  %41 = or i64 %39, %40
  %42 = or i64 %41, %38
  %43 = shl i64 %111, 3
  %44 = add i64 %43, %22
  %45 = inttoptr i64 %44 to ptr
  store i64 %42, ptr %45, align 8
  %46 = add nsw i64 %37, %110
  %47 = add nsw i64 %38, %109
  %48 = icmp eq i64 %7, %112
  br i1 %48, label %49, label %108
49:
  %50 = add nsw i64 %47, 7
  %51 = ashr i64 %50, 3
  br label %52
52:
  %53 = phi i64 [ %16, %101 ], [ %46, %49 ]
  %54 = phi i64 [ 0, %101 ], [ %51, %49 ]
  store i64 %54, ptr %4, align 8
  %55 = shl nsw i64 %53, 3
  store i64 %55, ptr %24, align 8
  %56 = mul nsw i64 %54, %8
  %57 = add nsw i64 %56, 15
  %58 = and i64 %57, -8
  %59 = add nsw i64 %58, %55
  %60 = atomicrmw add ptr %26, i64 %59 acq_rel, align 8
  %61 = shl i64 %102, 3
  %62 = add i64 %27, %61
  %63 = inttoptr i64 %62 to ptr
  store i64 %60, ptr %63, align 8
  %64 = icmp sgt i64 %53, 3
  br i1 %64, label %65, label %76
65:
  %66 = phi i64 [ %73, %65 ], [ 0, %52 ]
  %67 = shl nsw i64 %66, 3
  %68 = add nsw i64 %67, %12
  %69 = add nsw i64 %67, %60
  %70 = inttoptr i64 %68 to ptr
  %71 = load <4 x i64>, ptr %70, align 8
  %72 = inttoptr i64 %69 to ptr
  store <4 x i64> %71, ptr %72, align 8
  %73 = add nuw nsw i64 %66, 4
  %74 = add nuw nsw i64 %66, 8
  %75 = icmp sgt i64 %74, %53
  br i1 %75, label %76, label %65
76:
  %77 = phi i64 [ 0, %52 ], [ %73, %65 ]
  %78 = and i64 %53, 2
  %79 = icmp eq i64 %78, 0
  br i1 %79, label %88, label %80
80:
  %81 = shl nsw i64 %77, 3
  %82 = add nsw i64 %81, %12
  %83 = add nsw i64 %81, %60
  %84 = inttoptr i64 %82 to ptr
  %85 = load <2 x i64>, ptr %84, align 8
  %86 = inttoptr i64 %83 to ptr
  store <2 x i64> %85, ptr %86, align 8
  %87 = add nsw i64 %77, 2
  br label %88
88:
  %89 = phi i64 [ %87, %80 ], [ %77, %76 ]
  %90 = and i64 %53, 1
  %91 = icmp eq i64 %90, 0
  br i1 %91, label %188, label %92
92:
  %93 = shl i64 %89, 3
  %94 = add i64 %93, %12
  %95 = inttoptr i64 %94 to ptr
  %96 = load i64, ptr %95, align 8
  %97 = add i64 %93, %60
  %98 = inttoptr i64 %97 to ptr
  store i64 %96, ptr %98, align 8
  br label %188
99:
  %100 = icmp eq i64 %7, %193
  br i1 %100, label %29, label %191
101:
  %102 = phi i64 [ %2, %15 ], [ %105, %29 ]
  %103 = phi i64 [ %13, %15 ], [ %104, %29 ]
  %104 = add nsw i64 %103, -1
  %105 = add i64 %102, 1
  br i1 %17, label %52, label %106
106:
  %107 = mul i64 %102, %8
  br label %108
108:
  %109 = phi i64 [ 0, %106 ], [ %47, %36 ]
  %110 = phi i64 [ %16, %106 ], [ %46, %36 ]
  %111 = phi i64 [ 0, %106 ], [ %112, %36 ]
  %112 = add nuw nsw i64 %111, 1
  %113 = mul i64 %111, %8
  %114 = getelementptr i16, ptr %6, i64 %113
  br i1 %18, label %116, label %115
115:
  tail call void @llvm.memset.p0.i64(ptr align 2 %9, i8 0, i64 %28, i1 false)
  br label %116
116:
  br i1 %20, label %36, label %160
117:
  %118 = zext i16 %184 to i64
  %119 = add i64 %110, %118
  %120 = shl i64 %119, 3
  %121 = add i64 %120, %21
  %122 = inttoptr i64 %121 to ptr
  %123 = load i64, ptr %122, align 8
  %124 = icmp eq i64 %123, %170
  br i1 %124, label %154, label %125
125:
  %126 = phi i64 [ %128, %135 ], [ %179, %117 ]
  %127 = add nsw i64 %126, 1
  %128 = and i64 %127, %19
  %129 = icmp slt i64 %128, 0
  %130 = select i1 %129, i64 %10, i64 0
  %131 = getelementptr i16, ptr %9, i64 %128
  %132 = getelementptr i16, ptr %131, i64 %130
  %133 = load i16, ptr %132, align 2
  %134 = icmp eq i16 %133, 0
  br i1 %134, label %143, label %135
135:
  %136 = zext i16 %133 to i64
  %137 = add i64 %110, %136
  %138 = shl i64 %137, 3
  %139 = add i64 %138, %21
  %140 = inttoptr i64 %139 to ptr
  %141 = load i64, ptr %140, align 8
  %142 = icmp eq i64 %141, %170
  br i1 %142, label %154, label %125
143:
  %144 = phi i64 [ %181, %160 ], [ %130, %125 ]
  %145 = phi i64 [ %179, %160 ], [ %128, %125 ]
  %146 = getelementptr i16, ptr %9, i64 %145
  %147 = getelementptr i16, ptr %146, i64 %144
  %148 = add i64 %161, %110
  %149 = shl i64 %148, 3
  %150 = add i64 %149, %12
  %151 = inttoptr i64 %150 to ptr
  store i64 %170, ptr %151, align 8
  %152 = add nsw i64 %161, 1
  %153 = trunc i64 %152 to i16
  store i16 %153, ptr %147, align 2
  br label %154
154:
  %155 = phi i16 [ %153, %143 ], [ %184, %117 ], [ %133, %135 ]
  %156 = phi i64 [ %152, %143 ], [ %161, %117 ], [ %161, %135 ]
  %157 = add i16 %155, -1
  %158 = getelementptr i16, ptr %114, i64 %162
  store i16 %157, ptr %158, align 2
  %159 = icmp eq i64 %163, %8
  br i1 %159, label %186, label %160
160:
  %161 = phi i64 [ %156, %154 ], [ 0, %116 ]
  %162 = phi i64 [ %163, %154 ], [ 0, %116 ]
  %163 = add nuw nsw i64 %162, 1
  %164 = add i64 %162, %107
  %165 = mul i64 %164, %7
  %166 = add i64 %165, %111
  %167 = shl i64 %166, 3
  %168 = add i64 %167, %1
  %169 = inttoptr i64 %168 to ptr
  %170 = load i64, ptr %169, align 8
  %171 = lshr i64 %170, 32
  %172 = xor i64 %171, %170
  %173 = mul i64 %172, -2960836687051489901
  %174 = lshr i64 %173, 32
  %175 = xor i64 %174, %173
  %176 = mul i64 %175, -2960836687051489901
  %177 = lshr i64 %176, 32
  %178 = xor i64 %177, %176
  %179 = and i64 %178, %19
  %180 = icmp slt i64 %179, 0
  %181 = select i1 %180, i64 %10, i64 0
  %182 = getelementptr i16, ptr %9, i64 %179
  %183 = getelementptr i16, ptr %182, i64 %181
  %184 = load i16, ptr %183, align 2
  %185 = icmp eq i16 %184, 0
  br i1 %185, label %143, label %117
186:
  %187 = icmp sgt i64 %156, 1
  br i1 %187, label %31, label %36
188:
  br i1 %17, label %29, label %189
189:
  %190 = add nsw i64 %60, %55
  br label %191
191:
  %192 = phi i64 [ 0, %189 ], [ %193, %99 ]
  %193 = add nuw nsw i64 %192, 1
  br i1 %20, label %99, label %194
194:
  %195 = shl i64 %192, 3
  %196 = add i64 %195, %22
  %197 = inttoptr i64 %196 to ptr
  %198 = load i64, ptr %197, align 8
  %199 = lshr i64 %198, 4
  %200 = lshr i64 %198, 7
  %201 = and i64 %200, 33554431
  %202 = add i64 %190, %201
  %203 = mul i64 %192, %8
  %204 = getelementptr i16, ptr %6, i64 %203
  %205 = and i64 %199, 7
  br label %206
206:
  %207 = phi i64 [ 0, %194 ], [ %208, %206 ]
  %208 = add nuw nsw i64 %207, 1
  %209 = mul nsw i64 %207, %54
  %210 = add i64 %202, %209
  %211 = getelementptr i16, ptr %204, i64 %207
  %212 = load i16, ptr %211, align 2
  %213 = zext i16 %212 to i64
  %214 = shl nuw nsw i64 %213, %205
  %215 = inttoptr i64 %210 to ptr
  %216 = load i64, ptr %215, align 1
  %217 = or i64 %214, %216
  store i64 %217, ptr %215, align 1
  %218 = icmp eq i64 %8, %208
  br i1 %218, label %99, label %206
219:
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
